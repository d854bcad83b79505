package dev.casty.runtime.storage.file.index;

import dev.casty.journal.WakeTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * An eight-way tournament tree that stores a time for each slot and finds the slot with the earliest time. Not
 * thread-safe.
 */
final class TournamentTree {
    private static final int GROUP_BITS = 3;
    private static final int GROUP = 1 << GROUP_BITS;

    /**
     * The levels of the tree, from the leaves to the root. Each but the root is a multiple of the group size. Empty
     * until a time other than {@link WakeTime#NEVER} is set.
     */
    private List<long[]> levels = List.of();

    /** Creates a tree whose first slots have these times. */
    static TournamentTree of(long... times) {
        var all = new TournamentTree();
        if (Arrays.stream(times).anyMatch(each -> each != WakeTime.NEVER)) {
            all.build(Arrays.copyOf(times, times.length), times.length);
        }
        return all;
    }

    /** Returns the earliest time, or {@link WakeTime#NEVER} if no slot has one. */
    long next() {
        return levels.isEmpty() ? WakeTime.NEVER : levels.getLast()[0];
    }

    /** Returns a slot with the earliest time. At least one slot must have a time. */
    int first() {
        int slot = 0;
        long time = next();
        for (int level = levels.size() - 2; level >= 0; level--) {
            slot <<= GROUP_BITS;
            while (levels.get(level)[slot] != time) {
                slot++;
            }
        }
        return slot;
    }

    long get(int slot) {
        return levels.isEmpty() || slot >= levels.getFirst().length ? WakeTime.NEVER : levels.getFirst()[slot];
    }

    void set(int slot, long time) {
        if (time == get(slot)) {
            return;
        }
        if (levels.isEmpty() || slot >= levels.getFirst().length) {
            grow(slot);
        }
        levels.getFirst()[slot] = time;
        int at = slot >>> GROUP_BITS;
        for (int level = 1; level < levels.size(); level++, at >>>= GROUP_BITS) {
            long earliest = earliest(levels.get(level - 1), at);
            if (levels.get(level)[at] == earliest) {
                return;
            }
            levels.get(level)[at] = earliest;
        }
    }

    /** Returns the memory in use. */
    long bytes() {
        return levels.stream()
                .mapToLong(each -> (long) each.length * Long.BYTES)
                .sum();
    }

    private static long earliest(long[] times, int group) {
        long earliest = WakeTime.NEVER;
        for (int at = group << GROUP_BITS; at < (group + 1) << GROUP_BITS; at++) {
            earliest = Math.min(earliest, times[at]);
        }
        return earliest;
    }

    private void grow(int slot) {
        build(levels.isEmpty() ? new long[0] : levels.getFirst(), slot + slot / 4 + 1);
    }

    private void build(long[] leaves, int minSlots) {
        var level = emptySlots(minSlots);
        System.arraycopy(leaves, 0, level, 0, leaves.length);
        var all = new ArrayList<>(List.of(level));
        while (level.length > 1) {
            int groups = level.length >>> GROUP_BITS;
            var next = groups == 1 ? new long[1] : emptySlots(groups);
            for (int group = 0; group < groups; group++) {
                next[group] = earliest(level, group);
            }
            all.add(next);
            level = next;
        }
        levels = all;
    }

    /** Returns at least this many empty slots, rounded up to whole groups. */
    private static long[] emptySlots(int minSlots) {
        var times = new long[(minSlots + GROUP - 1) & -GROUP];
        Arrays.fill(times, WakeTime.NEVER);
        return times;
    }
}
