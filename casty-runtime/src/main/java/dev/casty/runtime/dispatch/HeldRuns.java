package dev.casty.runtime.dispatch;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Predicts, from recent history, whether handlers that monopolize a core will run for a long time. Handlers that
 * compute for a few milliseconds finish sooner if they run in sequence, but other actors should not wait behind
 * handlers that compute for seconds.
 *
 * <p>Used by the {@link Monitor}'s thread, once per tick.
 */
final class HeldRuns {
    /** The number of ticks from which a run counts as long. */
    static final int LONG_TICKS = 100;

    private final List<Held> followed = new ArrayList<>();
    private int ticks;
    private boolean areLong;

    private record Held(LongSupplier runs, long run, int since) {}

    /** Starts tracking the current run of a worker that is being replaced, given the worker's run counter. */
    void follow(LongSupplier runs) {
        long run = runs.getAsLong();
        if (Monitor.isRun(run)) {
            followed.add(new Held(runs, run, ticks));
        }
    }

    /** Advances time by this many ticks. */
    void tick(int passed) {
        ticks += passed;
        followed.removeIf(this::hasShown);
    }

    private boolean hasShown(Held held) {
        boolean isOver = held.runs.getAsLong() != held.run;
        boolean isLong = ticks - held.since >= LONG_TICKS;
        if (isOver || isLong) {
            areLong = isLong;
        }
        return isOver || isLong;
    }

    /** Whether the most recently classified run was long. */
    boolean areLong() {
        return areLong;
    }
}
