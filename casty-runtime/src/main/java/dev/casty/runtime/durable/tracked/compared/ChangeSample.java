package dev.casty.runtime.durable.tracked.compared;

/**
 * Recognizes a bulk change from a sample of the elements. Finding an edit costs several times as much as encoding an
 * element, so beyond about a fifth of the elements, writing the whole collection is cheaper. A wrong estimate costs time
 * or bytes, but loses nothing.
 */
final class ChangeSample {
    /** Below this size, the exact edits are cheap enough to find. */
    private static final int MIN_ELEMENTS = 256;

    private static final int PROBES = 32;

    /** Spreads the probes evenly, without following a pattern such as every tenth element. */
    private static final double GOLDEN_RATIO = 0.618_033_988_75;

    /** The elements of a sequence needn't be distinct, so only a run of them identifies a place. */
    private static final int RUN_LENGTH = 4;

    private final Elements before;
    private final Elements after;
    private final int length;

    private ChangeSample(Elements before, Elements after, int length) {
        this.before = before;
        this.after = after;
        this.length = length;
    }

    static boolean isBulk(Elements before, Elements after) {
        if (after.size() < MIN_ELEMENTS) {
            return false;
        }
        // A run is more likely to contain a change than a single element is.
        return after.ordering.kind() == Ordering.Kind.POSITION
                ? new ChangeSample(before, after, RUN_LENGTH).hasMisses(PROBES / 2)
                : new ChangeSample(before, after, 1).hasMisses(PROBES / 4);
    }

    private boolean hasMisses(int required) {
        int misses = 0;
        for (int probe = 1; misses < required && misses + PROBES - probe + 1 >= required; probe++) {
            int index = (int) (probe * GOLDEN_RATIO % 1 * (after.size() - length));
            misses += isKept(index) ? 0 : 1;
        }
        return misses == required;
    }

    /** Looks for the same objects anywhere, and for equal copies where a change at one end would have left them. */
    private boolean isKept(int index) {
        int found = findIdentical(index);
        return found >= 0
                ? isSame(index, found)
                : isSame(index, index) || isSame(index, index + before.size() - after.size());
    }

    /** Searches outward, because most elements move only a little. Returns -1 if the baseline lacks the objects. */
    private int findIdentical(int index) {
        int last = before.size() - length;
        for (int distance = 0; distance <= Math.max(index, last - index); distance++) {
            if (index + distance <= last && isIdentical(index, index + distance)) {
                return index + distance;
            } else if (index - distance >= 0 && index - distance <= last && isIdentical(index, index - distance)) {
                return index - distance;
            }
        }
        return -1;
    }

    private boolean isIdentical(int index, int oldIndex) {
        for (int offset = 0; offset < length; offset++) {
            if (!after.keys.isIdentical(index + offset, before.keys, oldIndex + offset)) {
                return false;
            }
        }
        return true;
    }

    private boolean isSame(int index, int oldIndex) {
        if (oldIndex < 0 || oldIndex + length > before.size()) {
            return false;
        }
        for (int offset = 0; offset < length; offset++) {
            if (!after.isSame(index + offset, before, oldIndex + offset)) {
                return false;
            }
        }
        return true;
    }
}
