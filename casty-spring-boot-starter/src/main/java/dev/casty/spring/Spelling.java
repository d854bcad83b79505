package dev.casty.spring;

import java.util.Locale;

/** Recognizes a mistyped property name. */
final class Spelling {
    private static final int MAX_EDITS = 2;

    /** A short word is one edit away from unrelated ones, as {@code id} is from {@code ip}. */
    private static final int LETTERS_PER_EDIT = 3;

    private Spelling() {}

    /** Returns whether the name differs from the known one only in punctuation, or by typos in one of its elements. */
    static boolean isNearMiss(String name, String known) {
        var given = elements(name);
        var expected = elements(known);
        if (String.join("", given).equals(String.join("", expected))) {
            return true;
        } else if (given.length != expected.length) {
            return false;
        }
        int misspelled = 0;
        for (int i = 0; i < expected.length; i++) {
            int edits = distance(given[i], expected[i]);
            if (edits > Math.min(MAX_EDITS, expected[i].length() / LETTERS_PER_EDIT)) {
                return false;
            }
            misspelled += Integer.signum(edits);
        }
        return misspelled == 1;
    }

    /** Ignores what Spring's relaxed binding ignores, and the index of a list. */
    private static String[] elements(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[-_]|\\[\\d+]", "").split("\\.", -1);
    }

    /** Counts insertions, deletions, substitutions and swaps of neighbors (the optimal string alignment distance). */
    private static int distance(String a, String b) {
        var edits = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                if (i == 0 || j == 0) {
                    edits[i][j] = i + j;
                    continue;
                }
                int substitution = edits[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                edits[i][j] = Math.min(substitution, Math.min(edits[i - 1][j], edits[i][j - 1]) + 1);
                if (i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1)) {
                    edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
                }
            }
        }
        return edits[a.length()][b.length()];
    }
}
