package dev.casty.testkit.seeds;

import java.util.BitSet;
import java.util.StringJoiner;

/** Formats and parses sets of integers as ranges, such as {@code 3,17-20}, or {@code -} for the empty set. */
final class RangeFormat {
    private static final String NONE = "-";

    private RangeFormat() {}

    static String format(BitSet numbers) {
        var ranges = new StringJoiner(",").setEmptyValue(NONE);
        for (int first = numbers.nextSetBit(0); first >= 0; ) {
            int last = numbers.nextClearBit(first) - 1;
            ranges.add(first == last ? Integer.toString(first) : first + "-" + last);
            first = numbers.nextSetBit(last + 1);
        }
        return ranges.toString();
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
