package dev.casty.tests.guarantees.execution;

/** Thrown when the actors of a program keep working although its commands are finite. */
public final class RunawayException extends RuntimeException {
    private static final long serialVersionUID = 1;

    RunawayException(String message) {
        super(message);
    }
}
