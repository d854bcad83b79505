package dev.casty.journal.tool;

/**
 * Limits on how much of a value is printed. Anything beyond them is only counted.
 *
 * @param elements the most elements of an array or map
 * @param chars the most characters of a string
 * @param bytes the most bytes of binary data
 * @param values the most values in one entry or field, including nested ones
 */
record Limits(int elements, int chars, int bytes, int values) {
    /** About a screen or two. */
    static final Limits SHORT = new Limits(20, 200, 32, 1_000);

    /** Limited only to protect the heap. */
    static final Limits FULL = new Limits(Integer.MAX_VALUE, Integer.MAX_VALUE, Integer.MAX_VALUE, 1_000_000);

    /** No limits, for export. */
    static final Limits NONE = new Limits(Integer.MAX_VALUE, Integer.MAX_VALUE, Integer.MAX_VALUE, Integer.MAX_VALUE);
}
