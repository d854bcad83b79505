package dev.casty.tests.methods;

@SuppressWarnings("serial")
final class Rejected extends RuntimeException {
    Rejected(String message) {
        super(message);
    }
}
