package dev.casty.tests.puppet;

/** Ignores an intentional failure that is not the subject of the test. */
public final class Quietly {
    private Quietly() {}

    public static void quietly(Script.Step step) {
        try {
            step.run();
        } catch (Throwable expected) {
            // The failure is intentional.
        }
    }
}
