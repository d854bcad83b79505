package dev.casty.testkit;

/** The failure of a run that was abandoned because it stalled or was interrupted. */
final class StallError extends AssertionError {
    private static final long serialVersionUID = 1;

    StallError(String message) {
        super(message);
    }

    static StallError interrupted() {
        return new StallError("The simulation was stopped because the test was interrupted or has timed out");
    }
}
