package dev.casty.tests.guarantees.execution;

/** The declared refusal of the workers. */
public final class Declined extends RuntimeException {
    private static final long serialVersionUID = 1;

    public Declined() {
        super("declined by the program", null, false, false);
    }
}
