package dev.casty.runtime.time;

import java.time.Duration;

/** Admits a fixed number of events, such as log lines, per time window, and counts the rest. Thread-safe. */
public final class RateLimit {
    private final int lines;
    private final long windowNanos;
    private long windowStart;
    private int inWindow;
    private int suppressed;

    public RateLimit(int lines, Duration window) {
        this.lines = lines;
        windowNanos = window.toNanos();
    }

    /** Returns -1 if the line must be suppressed, and otherwise the number suppressed since the last admitted one. */
    public synchronized int take(long nowNanos) {
        if (inWindow == 0 || nowNanos - windowStart >= windowNanos) {
            windowStart = nowNanos;
            inWindow = 0;
        }
        if (inWindow == lines) {
            suppressed += suppressed < Integer.MAX_VALUE ? 1 : 0;
            return -1;
        }
        inWindow++;
        int before = suppressed;
        suppressed = 0;
        return before;
    }
}
