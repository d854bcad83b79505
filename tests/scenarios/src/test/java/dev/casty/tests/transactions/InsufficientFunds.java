package dev.casty.tests.transactions;

final class InsufficientFunds extends RuntimeException {
    private static final long serialVersionUID = 1;

    final long missing;

    InsufficientFunds(long missing) {
        super("short by " + missing);
        this.missing = missing;
    }
}
