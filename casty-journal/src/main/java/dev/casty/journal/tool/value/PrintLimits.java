package dev.casty.journal.tool.value;

/**
 * Limits on how much of a value is printed. Anything beyond them is only counted.
 *
 * @param elements the most elements of an array or map
 * @param chars the most characters of a string
 * @param bytes the most bytes of binary data
 * @param values the most values in one entry or field, including nested ones
 */
public record PrintLimits(int elements, int chars, int bytes, int values) {
    /** About a screen or two. */
    public static final PrintLimits SHORT = new PrintLimits(20, 200, 32, 1_000);

    /** Limited only to protect the heap. */
    public static final PrintLimits FULL =
            new PrintLimits(Integer.MAX_VALUE, Integer.MAX_VALUE, Integer.MAX_VALUE, 1_000_000);

    /** No limits, for export. */
    public static final PrintLimits NONE =
            new PrintLimits(Integer.MAX_VALUE, Integer.MAX_VALUE, Integer.MAX_VALUE, Integer.MAX_VALUE);
}
