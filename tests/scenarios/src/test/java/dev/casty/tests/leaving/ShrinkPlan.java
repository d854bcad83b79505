package dev.casty.tests.leaving;

import java.util.ArrayList;
import java.util.List;

/**
 * A scale-down that leaves enough nodes for a quorum.
 *
 * @param replicas the replicas of each till, or {@value #SHARED} for a shared journal
 */
record ShrinkPlan(int from, int to, int replicas) {
    static final int SHARED = 1;

    private static final int MAX_SIZE = 7;

    /** Every such plan for up to seven nodes. */
    static final List<ShrinkPlan> ALL = all();

    private static List<ShrinkPlan> all() {
        var plans = new ArrayList<ShrinkPlan>();
        for (int from = 2; from <= MAX_SIZE; from++) {
            for (int replicas = SHARED; replicas <= from; replicas++) {
                for (int to = replicas / 2 + 1; to < from; to++) {
                    plans.add(new ShrinkPlan(from, to, replicas));
                }
            }
        }
        return List.copyOf(plans);
    }

    /** Consecutive seeds enumerate all plans. */
    static ShrinkPlan of(long seed) {
        return ALL.get(Math.floorMod(seed, ALL.size()));
    }

    boolean sharesJournal() {
        return replicas == SHARED;
    }
}
