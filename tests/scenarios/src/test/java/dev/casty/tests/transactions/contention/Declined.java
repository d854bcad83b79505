package dev.casty.tests.transactions.contention;

/** A refusal, whose message is the {@link Access} that it rests on. */
final class Declined extends RuntimeException {
    private static final long serialVersionUID = 1;

    Declined(String message) {
        super(message);
    }
}
