package dev.casty.benchmarks.workload;

/** The colors of the creatures in the chameneos workload. */
public enum Color {
    BLUE,
    RED,
    YELLOW;

    private static final Color[] ALL = values();

    /** Returns the initial color of a creature. */
    public static Color of(int creature) {
        return ALL[creature % ALL.length];
    }

    /**
     * Returns a creature's color after a meeting: unchanged if both colors are equal, and otherwise the third color.
     */
    public Color meet(Color other) {
        if (this == other) {
            return this;
        }
        return switch (this) {
            case BLUE -> other == RED ? YELLOW : RED;
            case RED -> other == BLUE ? YELLOW : BLUE;
            case YELLOW -> other == BLUE ? RED : BLUE;
        };
    }
}
