package dev.casty.testkit.scheduler;

/** The failure of a run that was abandoned because it stalled or was interrupted. */
public final class StallError extends AssertionError {
    private static final long serialVersionUID = 1;

    public StallError(String message) {
        super(message);
    }

    public static StallError interrupted() {
        return new StallError("The simulation was stopped because the test was interrupted or has timed out");
    }
}
