package dev.casty.benchmarks.payments;

import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A request to move one cent. A deposit ignores its payer.
 *
 * @param id the idempotency key
 */
record Payment(PaymentLoad load, String id, int payer, int payee) {
    static final long CENTS = 1;

    /** Wallets start empty, and no load reaches this limit. */
    static final long MAX_OVERDRAFT = 1_000_000;

    /** Creates a payment with a random id. */
    static Payment of(PaymentLoad load, int payer, int payee) {
        var random = ThreadLocalRandom.current();
        return new Payment(load, new UUID(random.nextLong(), random.nextLong()).toString(), payer, payee);
    }

    /** Returns the owners whose balances change, in ascending order. Locking them in that order prevents deadlocks. */
    int[] owners() {
        return load == PaymentLoad.DEPOSIT
                ? new int[] {payee}
                : new int[] {Math.min(payer, payee), Math.max(payer, payee)};
    }

    /** Returns the change to the balance of one of the {@link #owners}. */
    long centsFor(long owner) {
        return owner == payee ? CENTS : -CENTS;
    }
}
