package dev.casty.runtime.durable.tracked.compared;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;

/**
 * Finds the ranges in which two versions of a collection differ, in linear time. After a mismatch, it looks ahead in
 * both versions at the same pace until it sees the same content in each. Only the elements near a change are therefore
 * encoded. The result is always correct, but may not be minimal if the content is repetitive.
 */
final class Alignment {

    /** The content that must agree, because a single number or enum constant often agrees by chance. */
    private static final int ANCHOR_BYTES = 64;

    private static final int MULTIPLIER = 1_000_003;

    private final Elements before;
    private final Elements after;
    private int oldEnd;
    private int newEnd;

    /** A range of old elements, and the range of new elements that replaces it. One of them may be empty. */
    record Hunk(int oldStart, int removed, int newStart, int added) {}

    private Alignment(Elements before, Elements after) {
        this.before = before;
        this.after = after;
        oldEnd = before.size();
        newEnd = after.size();
    }

    /** Returns the hunks in ascending order. */
    static List<Hunk> of(Elements before, Elements after) {
        return new Alignment(before, after).hunks();
    }

    private List<Hunk> hunks() {
        var hunks = new ArrayList<Hunk>();
        int oldIndex = commonLength(0, 0);
        int newIndex = oldIndex;
        while (oldEnd > oldIndex && newEnd > newIndex && after.isSame(newEnd - 1, before, oldEnd - 1)) {
            oldEnd--;
            newEnd--;
        }
        while (oldIndex < oldEnd || newIndex < newEnd) {
            var hunk = hunkAt(oldIndex, newIndex);
            hunks.add(hunk);
            int common = commonLength(oldIndex + hunk.removed, newIndex + hunk.added);
            oldIndex += hunk.removed + common;
            newIndex += hunk.added + common;
        }
        return hunks;
    }

    private int commonLength(int oldStart, int newStart) {
        int length = 0;
        int max = Math.min(oldEnd - oldStart, newEnd - newStart);
        while (length < max && after.isSame(newStart + length, before, oldStart + length)) {
            length++;
        }
        return length;
    }

    private Hunk hunkAt(int oldStart, int newStart) {
        int oldLeft = oldEnd - oldStart;
        int newLeft = newEnd - newStart;
        int max = oldLeft == 0 || newLeft == 0 ? 0 : Math.max(oldLeft, newLeft);
        var oldAnchors = new HashMap<Integer, Integer>();
        var newAnchors = new HashMap<Integer, Integer>();
        for (int distance = 0; distance < max; distance++) {
            if (distance < oldLeft) {
                int anchor = anchor(before, oldStart + distance);
                var added = newAnchors.get(anchor);
                if (added != null) {
                    return new Hunk(oldStart, distance, newStart, added);
                }
                oldAnchors.putIfAbsent(anchor, distance);
            }
            if (distance < newLeft) {
                int anchor = anchor(after, newStart + distance);
                var removed = oldAnchors.get(anchor);
                if (removed != null && distance > 0) {
                    return new Hunk(oldStart, removed, newStart, distance);
                }
                newAnchors.putIfAbsent(anchor, distance);
            }
        }
        return new Hunk(oldStart, oldLeft, newStart, newLeft);
    }

    /** Hashes the content from an index on. One entry of a map is enough. A collision only ends a hunk early. */
    private static int anchor(Elements elements, int start) {
        if (elements.values != null) {
            return MULTIPLIER * Arrays.hashCode(elements.keys.encoded(start))
                    + Arrays.hashCode(elements.values.encoded(start));
        }
        int hash = 0;
        int bytes = 0;
        for (int index = start; index < elements.size() && bytes < ANCHOR_BYTES; index++) {
            for (byte each : elements.keys.encoded(index)) {
                hash = MULTIPLIER * hash + each;
                bytes++;
            }
        }
        return hash;
    }
}
