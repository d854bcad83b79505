package dev.casty.runtime.journal;

import dev.casty.journal.WakeTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * An eight-way tournament tree that stores a time for each slot and finds the slot with the earliest time. Not
 * thread-safe.
 */
final class EarliestTimes {
    private static final int GROUP_BITS = 3;
    private static final int GROUP = 1 << GROUP_BITS;

    /**
     * The levels of the tree, from the leaves to the root. Each but the root is a multiple of the group size. Empty
     * until a time other than {@link WakeTime#NEVER} is set.
     */
    private List<long[]> rounds = List.of();

    /** Creates a tree whose first slots have these times. */
    static EarliestTimes of(long... times) {
        var all = new EarliestTimes();
        if (Arrays.stream(times).anyMatch(each -> each != WakeTime.NEVER)) {
            all.begin(Arrays.copyOf(times, times.length), times.length);
        }
        return all;
    }

    /** Returns the earliest time, or {@link WakeTime#NEVER} if no slot has one. */
    long next() {
        return rounds.isEmpty() ? WakeTime.NEVER : rounds.getLast()[0];
    }

    /** Returns a slot with the earliest time. At least one slot must have a time. */
    int first() {
        int place = 0;
        long time = next();
        for (int round = rounds.size() - 2; round >= 0; round--) {
            place <<= GROUP_BITS;
            while (rounds.get(round)[place] != time) {
                place++;
            }
        }
        return place;
    }

    long get(int place) {
        return rounds.isEmpty() || place >= rounds.getFirst().length ? WakeTime.NEVER : rounds.getFirst()[place];
    }

    void set(int place, long time) {
        if (time == get(place)) {
            return;
        }
        if (rounds.isEmpty() || place >= rounds.getFirst().length) {
            grow(place);
        }
        rounds.getFirst()[place] = time;
        int at = place >>> GROUP_BITS;
        for (int round = 1; round < rounds.size(); round++, at >>>= GROUP_BITS) {
            long earliest = earliest(rounds.get(round - 1), at);
            if (rounds.get(round)[at] == earliest) {
                return;
            }
            rounds.get(round)[at] = earliest;
        }
    }

    /** Returns the memory in use. */
    long bytes() {
        return rounds.stream()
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

    private void grow(int place) {
        begin(rounds.isEmpty() ? new long[0] : rounds.getFirst(), place + place / 4 + 1);
    }

    private void begin(long[] before, int atLeast) {
        var round = never(atLeast);
        System.arraycopy(before, 0, round, 0, before.length);
        var all = new ArrayList<>(List.of(round));
        while (round.length > 1) {
            int groups = round.length >>> GROUP_BITS;
            var next = groups == 1 ? new long[1] : never(groups);
            for (int group = 0; group < groups; group++) {
                next[group] = earliest(round, group);
            }
            all.add(next);
            round = next;
        }
        rounds = all;
    }

    /** Returns at least this many empty slots, rounded up to whole groups. */
    private static long[] never(int atLeast) {
        var times = new long[(atLeast + GROUP - 1) & -GROUP];
        Arrays.fill(times, WakeTime.NEVER);
        return times;
    }
}
