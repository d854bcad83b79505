package dev.casty.tests.handover.bank;

/** An account's refusal of an amount above {@link Request#LIMIT}. */
final class OverLimit extends RuntimeException {
    private static final long serialVersionUID = 1;

    OverLimit(String message) {
        super(message);
    }
}
