package dev.casty.processor.report;

import java.util.List;

/** Formats lists of names for diagnostic messages. */
public final class Phrase {
    private static final int NAMED = 5;

    private Phrase() {}

    /** Joins the items as in {@code A, B and C}. Items after the fifth are only counted. */
    public static String list(List<String> items) {
        if (items.size() <= 1) {
            return String.join("", items);
        }
        if (items.size() > NAMED) {
            return String.join(", ", items.subList(0, NAMED)) + " and " + (items.size() - NAMED) + " more";
        }
        return String.join(", ", items.subList(0, items.size() - 1)) + " and " + items.get(items.size() - 1);
    }
}
