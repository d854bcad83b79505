package dev.casty.journal.tool.console;

import java.util.Collection;
import java.util.Comparator;
import java.util.stream.IntStream;

/** Suggests the known name that is closest to a misspelled one. */
public final class Suggestions {
    private static final int MAX_LENGTH = 200;
    private static final int MAX_CANDIDATES = 100_000;

    private Suggestions() {}

    /** Returns " (did you mean x?)" for the closest known name, or an empty string if none is close. */
    public static String hint(String input, Collection<String> known) {
        if (input.length() > MAX_LENGTH) {
            return "";
        }
        return known.stream()
                .limit(MAX_CANDIDATES)
                .filter(each -> each.startsWith(input) || Math.abs(each.length() - input.length()) <= tolerance(input))
                .map(each -> new Candidate(each, each.startsWith(input) ? 0 : distance(input, each)))
                .filter(each -> each.distance() <= tolerance(input))
                .min(Comparator.comparingInt(Candidate::distance).thenComparing(Candidate::name))
                .map(each -> " (did you mean " + Text.printable(each.name()) + "?)")
                .orElse("");
    }

    private record Candidate(String name, int distance) {}

    private static int tolerance(String input) {
        return Math.max(2, input.length() / 3);
    }

    /** Returns the Levenshtein distance. */
    private static int distance(String from, String to) {
        int[] row = IntStream.rangeClosed(0, to.length()).toArray();
        for (int i = 1; i <= from.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int replaced = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, 1 + Math.min(row[j], row[j - 1]));
            }
        }
        return row[to.length()];
    }
}
