package dev.casty.tests.guarantees.execution;

/** The exception that a program throws on purpose. */
public final class InjectedFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean inEffect;

    public InjectedFailure(boolean inEffect) {
        super("injected failure", null, false, false);
        this.inEffect = inEffect;
    }

    /** Whether the failing message was an effect rather than a request. */
    boolean inEffect() {
        return inEffect;
    }
}
