package bank;

import static dev.casty.tests.stored.reader.Check.patiently;

import java.util.stream.Stream;

/**
 * Transactions among three busy wallets, which share their commits in a single process. The writer was killed while
 * more were queued.
 */
final class StoredTransactions extends Contents {
    private static final int COUNT = 48;

    StoredTransactions(Store store) {
        super(store);
    }

    /** Moves 1, 2 or 3 cents to the next wallet of the ring. */
    private String move(int number) {
        return bank.move("move " + number, "ring" + number % 3, "ring" + (number + 1) % 3, 1 + number % 3);
    }

    @Override
    void read() throws Exception {
        answers(
                "the sum of the balances",
                300L,
                () -> Stream.of(bank.balances("ring0", "ring1", "ring2").split(" "))
                        .mapToLong(Long::parseLong)
                        .sum());
        for (int each = 0; each < COUNT; each++) {
            int number = each;
            if (then.containsKey("same-move-" + number)) {
                answers("the acknowledged transaction " + number, then.get("same-move-" + number), () -> move(number));
            } else {
                patiently(() -> move(number));
            }
        }
        reread();
    }

    @Override
    void reread() throws Exception {
        answers("the balances", "132 84 84", () -> bank.balances("ring0", "ring1", "ring2"));
    }
}
