package dev.casty.tests.calls;

/** A value class that throws an exception which no actor declares or names. */
record Funds(long cents) {
    static final class Overflow extends RuntimeException {
        private static final long serialVersionUID = 1;

        final long limit;

        Overflow(long limit) {
            this.limit = limit;
        }
    }

    Funds plus(long more) {
        if (cents + more > 1000) {
            throw new Overflow(1000);
        }
        return new Funds(cents + more);
    }
}
