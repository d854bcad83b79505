package dev.casty.testkit.seeds;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Shrinks a failing run by delta debugging (Zeller and Hildebrandt, TSE 2002) over its random decisions. It replaces
 * half of them with their defaults, then quarters, and so on down to single decisions. Later decisions go first,
 * because they affect less of the run. The test's own choices are few and matter most, so they are tried first; if they
 * alone cause the failure, all of the simulation's decisions are dropped at once.
 *
 * <p>JUnit decides when a test runs, so the algorithm can't call it. Instead, {@link #next} restarts the algorithm with
 * the results so far, and returns the first run whose result is missing.
 */
public final class Shrinker {
    private static final int MAX_RUNS = 300;

    /** The limit on the decisions of all runs together, which corresponds to a few seconds of a cluster. */
    private static final long MAX_DECISIONS = 200_000;

    private final Decisions failed;
    private final List<Result> results = new ArrayList<>();
    private DecisionMask smallest = DecisionMask.ALL;
    private @Nullable Decisions pending;

    private int resultsUsed;
    private int runsLeft;
    private long decisionsLeft;

    private record Result(boolean hasFailed, int events) {}

    /** Starts from the decisions of a failed run, all of which were random. */
    public Shrinker(Decisions failed) {
        this.failed = failed;
    }

    /**
     * Returns the decisions for the next run, or null if the {@link #result} is final.
     *
     * @param hasFailed whether the previous run has reproduced the failure; ignored in the first call
     */
    public @Nullable Decisions next(boolean hasFailed) {
        if (pending != null) {
            results.add(new Result(hasFailed, pending.events()));
            pending = null;
        }
        resultsUsed = 0;
        runsLeft = MAX_RUNS;
        decisionsLeft = MAX_DECISIONS;
        smallest = search();
        return pending;
    }

    /** Returns the smallest set of random decisions that is known to reproduce the failure. */
    public DecisionMask result() {
        return smallest;
    }

    private DecisionMask search() {
        var none = new BitSet();
        if (fails(new DecisionMask(none, none, none))) {
            return new DecisionMask(none, none, none);
        }
        var all = first(failed.choices());
        var events = fails(new DecisionMask(all, none, none)) ? none : first(failed.events());
        var choices = minimize(all, subset -> fails(new DecisionMask(subset, none, events)));
        var small = small(choices, failed.large(), events);
        return new DecisionMask(
                choices, small, minimize(events, subset -> fails(new DecisionMask(choices, small, subset))));
    }

    /** Returns the choices that can be capped at 1 without losing the failure. */
    private BitSet small(BitSet choices, BitSet large, BitSet events) {
        var small = new BitSet();
        choices.stream().filter(large::get).limit(Math.max(0, runsLeft)).forEach(each -> {
            small.set(each);
            if (!fails(new DecisionMask(choices, small, events))) {
                small.clear(each);
            }
        });
        return small;
    }

    private static BitSet first(int count) {
        var numbers = new BitSet();
        numbers.set(0, count);
        return numbers;
    }

    private BitSet minimize(BitSet all, Predicate<BitSet> fails) {
        var kept = all;
        for (int size = Math.max(1, all.cardinality() / 2); size >= 1; size /= 2) {
            kept = removeGroups(kept, size, fails);
        }
        return kept;
    }

    /** Removes each group of {@code size} decisions that the failure doesn't depend on, last group first. */
    private BitSet removeGroups(BitSet all, int size, Predicate<BitSet> fails) {
        var kept = all;
        int end = kept.length();
        while (end > 0 && runsLeft > 0 && decisionsLeft > 0) {
            var fewer = (BitSet) kept.clone();
            for (int left = size; left > 0 && end > 0; left--) {
                end = Math.max(0, kept.previousSetBit(end - 1));
                fewer.clear(end);
            }
            if (fails.test(fewer)) {
                kept = fewer;
            }
            end = kept.previousSetBit(end - 1) + 1;
        }
        return kept;
    }

    private boolean fails(DecisionMask kept) {
        if (resultsUsed < results.size()) {
            var result = results.get(resultsUsed++);
            runsLeft--;
            decisionsLeft -= result.events();
            return result.hasFailed();
        }
        if (pending == null) {
            // The caller goes on to modify its set of small choices.
            pending = new Decisions(
                    new DecisionMask(kept.choices(), (BitSet) kept.small().clone(), kept.events()));
        }
        runsLeft = 0;
        return false;
    }
}
