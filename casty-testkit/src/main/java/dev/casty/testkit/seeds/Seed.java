package dev.casty.testkit.seeds;

/**
 * Identifies a reproducible run. It is printed as {@code 42}, or as {@code 42:0,2/17-20} if it has been shrunk.
 *
 * @param number the seed of the random number generator
 * @param mask the decisions that stay random
 */
public record Seed(long number, DecisionMask mask) {
    /** Returns a seed for which every decision is random. */
    public static Seed of(long number) {
        return new Seed(number, DecisionMask.ALL);
    }

    /**
     * Parses the format of {@link #toString}.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static Seed parse(String text) {
        try {
            int colon = text.indexOf(':');
            return colon < 0
                    ? of(Long.parseLong(text))
                    : new Seed(Long.parseLong(text.substring(0, colon)), DecisionMask.parse(text.substring(colon + 1)));
        } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "casty.seed must be a number or a seed from a failed test, such as 42:0,2/17-20, but was " + text,
                    e);
        }
    }

    /** Returns a copy with another mask. */
    public Seed with(DecisionMask newMask) {
        return new Seed(number, newMask);
    }

    /** Returns whether every decision is still random. */
    public boolean isUnshrunk() {
        return mask.equals(DecisionMask.ALL);
    }

    @Override
    public String toString() {
        return isUnshrunk() ? Long.toString(number) : number + ":" + mask;
    }
}
