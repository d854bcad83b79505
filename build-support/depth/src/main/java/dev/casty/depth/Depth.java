package dev.casty.depth;

/**
 * How much is tried by tests that could always try more: seeds of a simulation, hostile inputs, processes to kill.
 *
 * <p>{@code -Dcasty.depth} decides for the tests of all modules: {@code quick} shows that each of them works, {@code wide} adds the {@link Slow}
 * tests, {@code deep} is for what is to be merged, {@code night} takes hours. A number there is the size itself: {@code -Dcasty.seed=4711 -Dcasty.depth=1} repeats the run of
 * one seed.
 */
public final class Depth {
    private static final String CHOSEN = System.getProperty("casty.depth", "quick");
    private static final int QUICK_PART = 20;
    private static final int NIGHT_FACTOR = 20;

    private Depth() {}

    /** The size for this build of something that has the size {@code deep} in a deep one: a twentieth, or twenty times as much at night. */
    public static int scaled(int deep) {
        return switch (CHOSEN) {
            case "quick", "wide" -> Math.max(1, deep / QUICK_PART);
            case "deep" -> deep;
            case "night" -> Math.multiplyExact(deep, NIGHT_FACTOR);
            default -> number();
        };
    }

    /** The size for this build of something too expensive for {@link #scaled}, with a size for each depth. */
    public static int of(int quick, int deep, int night) {
        return switch (CHOSEN) {
            case "quick", "wide" -> quick;
            case "deep" -> deep;
            case "night" -> night;
            default -> number();
        };
    }

    /** The step of a loop over all cases there are: a quick build takes some of them. It is a prime, so that no pattern in the cases hides any. */
    public static int stride() {
        return CHOSEN.equals("quick") || CHOSEN.equals("wide") ? 19 : 1;
    }

    /** Whether this build has the tests that are {@link Slow}. Surefire hands {@code -Dtest} on. */
    public static boolean hasSlowTests() {
        return !CHOSEN.equals("quick") || System.getProperty("test") != null;
    }

    public static boolean isNight() {
        return CHOSEN.equals("night");
    }

    static String chosen() {
        return CHOSEN;
    }

    private static int number() {
        try {
            return Integer.parseInt(CHOSEN);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("casty.depth is quick, wide, deep, night or a number, not " + CHOSEN, e);
        }
    }
}
