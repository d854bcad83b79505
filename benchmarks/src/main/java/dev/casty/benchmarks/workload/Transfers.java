package dev.casty.benchmarks.workload;

import java.util.Random;

/**
 * The transfers of the banking workload. As in Savina, each goes to an account with a higher number, so accounts that
 * wait for each other can't deadlock.
 */
public final class Transfers {
    private static final int[] FROM = new int[Workload.BANK_TRANSFERS];
    private static final int[] TO = new int[Workload.BANK_TRANSFERS];
    private static final int MAX_AMOUNT = 1_000;

    static {
        var random = new Random(123_456);
        for (int i = 0; i < FROM.length; i++) {
            FROM[i] = random.nextInt(Workload.ACCOUNTS / 10 * 8);
            TO[i] = FROM[i] + Math.max(1, random.nextInt(Workload.ACCOUNTS - FROM[i]));
        }
    }

    private Transfers() {}

    /** Returns the account that pays a transfer. */
    public static int from(int transfer) {
        return FROM[transfer];
    }

    /** Returns the account that receives a transfer. */
    public static int to(int transfer) {
        return TO[transfer];
    }

    public static int amount(int transfer) {
        return transfer % MAX_AMOUNT;
    }

    static long total() {
        long total = 0;
        for (int i = 0; i < FROM.length; i++) {
            total += amount(i);
        }
        return total;
    }
}
