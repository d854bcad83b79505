package dev.casty.journal.tool.console;

import java.io.PrintStream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the current step of a command, which another thread reports at intervals. A command that ends before the first
 * interval prints nothing. Thread-safe.
 */
public final class Progress {
    private final PrintStream err;
    private volatile @Nullable Step current;

    public Progress(PrintStream err) {
        this.err = err;
    }

    /** A step that is reported until it is closed. */
    public final class Step implements AutoCloseable {
        private final String activity;
        private final String unit;
        private long done;
        private long total;

        private Step(String activity, String unit, long total) {
            this.activity = activity;
            this.unit = unit;
            this.total = total;
        }

        public synchronized void advance(int amount) {
            done += amount;
        }

        public synchronized void set(long newDone, long newTotal) {
            done = newDone;
            total = newTotal;
        }

        private synchronized String text() {
            return activity + ": " + Text.number(done) + (total == 0 ? "" : " of " + Text.number(total)) + " " + unit;
        }

        @Override
        public void close() {
            current = null;
        }
    }

    /** Begins a step. Its total is 0 if it is unknown. */
    public Step begin(String activity, String unit, long total) {
        var step = new Step(activity, unit, total);
        current = step;
        return step;
    }

    /** Prints the current step, if there is one. */
    public void report() {
        var step = current;
        if (step != null) {
            err.println(step.text());
        }
    }
}
