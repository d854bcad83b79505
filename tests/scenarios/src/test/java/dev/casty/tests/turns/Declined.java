package dev.casty.tests.turns;

final class Declined extends RuntimeException {
    private static final long serialVersionUID = 1;

    Declined(String message) {
        super(message);
    }
}
