package dev.casty.depth;

/**
 * Scales tests that could always do more work, such as simulation seeds, malformed inputs or killed processes.
 *
 * <p>{@code -Dcasty.depth} selects the depth for all modules: {@code quick} runs a small sample, {@code wide} adds the
 * {@link Slow} tests, {@code deep} is for changes about to be merged, and {@code release} takes hours. A number sets
 * the size directly, so {@code -Dcasty.seed=4711 -Dcasty.depth=1} replays one seed.
 */
public final class Depth {
    private static final String CHOSEN = System.getProperty("casty.depth", "quick");
    private static final int QUICK_PART = 20;
    private static final int DEEP_PART = 4;
    private static final int RELEASE_FACTOR = 20;
    private static final int TURNS = 4;

    private Depth() {}

    /**
     * Scales a nominal size: to a twentieth in quick and wide builds, to a quarter in a deep one, and twentyfold before
     * a release.
     */
    public static int scaled(int nominal) {
        return switch (CHOSEN) {
            case "quick", "wide" -> Math.max(1, nominal / QUICK_PART);
            case "deep" -> Math.max(1, nominal / DEEP_PART);
            case "release" -> Math.multiplyExact(nominal, RELEASE_FACTOR);
            default -> number();
        };
    }

    /** Returns the size for the current depth. Use it for tests that are too expensive for {@link #scaled}. */
    public static int of(int quick, int deep, int release) {
        return switch (CHOSEN) {
            case "quick", "wide" -> quick;
            case "deep" -> deep;
            case "release" -> release;
            default -> number();
        };
    }

    /**
     * Returns the step for a loop over all possible cases. Quick and wide builds sample every 19th case; a prime keeps
     * the sample from lining up with patterns in the cases.
     */
    public static int stride() {
        return CHOSEN.equals("quick") || CHOSEN.equals("wide") ? 19 : 1;
    }

    /** Returns whether this build runs {@link Slow} tests. Surefire passes {@code -Dtest} on as a system property. */
    public static boolean hasSlowTests() {
        return !CHOSEN.equals("quick") || System.getProperty("test") != null;
    }

    /** Returns whether this build runs a {@link Rotating} check. Names get different turns, so that each build runs some. */
    public static boolean hasTurn(String name) {
        return !CHOSEN.equals("deep")
                || System.getProperty("test") != null
                || (Seeds.first() + name.hashCode()) % TURNS == 0;
    }

    public static boolean isBeforeRelease() {
        return CHOSEN.equals("release");
    }

    static String chosen() {
        return CHOSEN;
    }

    private static int number() {
        try {
            return Integer.parseInt(CHOSEN);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "casty.depth must be quick, wide, deep, release or a number, but was " + CHOSEN, e);
        }
    }
}
