package dev.casty.processor.report;

import java.util.List;

/** Formats lists of names for diagnostic messages. */
public final class NameList {
    private static final int MAX_LISTED = 5;

    private NameList() {}

    /** Joins the items as in {@code A, B and C}. Items after the fifth are only counted. */
    public static String format(List<String> items) {
        if (items.size() > MAX_LISTED) {
            return String.join(", ", items.subList(0, MAX_LISTED)) + " and " + (items.size() - MAX_LISTED) + " more";
        }
        return formatAll(items);
    }

    /** Joins the items as in {@code A, B and C}, however many there are. */
    public static String formatAll(List<String> items) {
        if (items.size() <= 1) {
            return String.join("", items);
        }
        return String.join(", ", items.subList(0, items.size() - 1)) + " and " + items.get(items.size() - 1);
    }
}
