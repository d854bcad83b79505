package dev.casty.runtime.event;

import java.util.concurrent.TimeUnit;

/** Admits a fixed number of log lines per second, and counts the rest. Thread-safe. */
final class RateLimit {
    static final int PER_SECOND = 10;

    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(1);

    private long windowStart;
    private int inWindow;
    private int suppressed;

    /** Returns -1 if the line must be suppressed, and otherwise the number suppressed since the last admitted one. */
    synchronized int take(long nowNanos) {
        if (inWindow == 0 || nowNanos - windowStart >= WINDOW_NANOS) {
            windowStart = nowNanos;
            inWindow = 0;
        }
        if (inWindow == PER_SECOND) {
            suppressed++;
            return -1;
        }
        inWindow++;
        int before = suppressed;
        suppressed = 0;
        return before;
    }
}
