package dev.casty.testkit.seeds;

import java.util.BitSet;

/** Formats and parses sets of integers as ranges, such as {@code 3,17-20}, or {@code -} for the empty set. */
final class RangeFormat {
    private static final String NONE = "-";

    private RangeFormat() {}

    static String format(BitSet numbers) {
        if (numbers.isEmpty()) {
            return NONE;
        }
        var text = new StringBuilder();
        for (int first = numbers.nextSetBit(0); first >= 0; ) {
            int end = numbers.nextClearBit(first);
            text.append(text.isEmpty() ? "" : ",").append(first);
            if (end > first + 1) {
                text.append('-').append(end - 1);
            }
            first = numbers.nextSetBit(end);
        }
        return text.toString();
    }

    /** Parses the format of {@link #format}, and throws a {@link RuntimeException} for malformed input. */
    static BitSet parse(String text) {
        var numbers = new BitSet();
        if (!text.equals(NONE)) {
            for (var range : text.split(",", -1)) {
                int dash = range.indexOf('-');
                int first = Integer.parseInt(dash < 0 ? range : range.substring(0, dash));
                numbers.set(first, 1 + (dash < 0 ? first : Integer.parseInt(range.substring(dash + 1))));
            }
        }
        return numbers;
    }
}
