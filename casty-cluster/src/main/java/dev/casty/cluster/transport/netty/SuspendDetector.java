package dev.casty.cluster.transport.netty;

import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Measures how long this machine has been suspended.
 *
 * <p>On Linux, Java's monotonic clock stops during suspension while the system uptime keeps running. Unlike the wall
 * clock, the uptime is never adjusted. On other systems no suspension is detected. Thread-safe.
 */
final class SuspendDetector {
    /** Short, so that a suspension is noticed before waiting callers are answered. A check costs a few microseconds. */
    private static final long CHECK_INTERVAL_NANOS = 5_000_000;
    /** The uptime file counts hundredths of a second. */
    private static final long RESOLUTION_NANOS = 10_000_000;

    private static final int MAX_LINE_BYTES = 64;
    private static final double NANOS = 1e9;
    private static final long UNKNOWN = Long.MIN_VALUE / 2;

    private final Path uptime;
    private final long initialOffset;
    private volatile long checkedAt;
    private volatile long suspendedNanos;

    SuspendDetector(Path uptime) {
        this.uptime = uptime;
        checkedAt = System.nanoTime();
        initialOffset = read() + RESOLUTION_NANOS - checkedAt;
    }

    static SuspendDetector ofThisMachine() {
        return new SuspendDetector(Path.of("/proc/uptime"));
    }

    /** Returns a lower bound of the time suspended since construction. It never decreases. */
    long nanos() {
        if (initialOffset > UNKNOWN / 2 && System.nanoTime() - checkedAt > CHECK_INTERVAL_NANOS) {
            long read = read();
            checkedAt = System.nanoTime();
            // If this thread is delayed between the two readings, the result is too small, never too large.
            suspendedNanos = Math.max(suspendedNanos, read - checkedAt - initialOffset);
        }
        return suspendedNanos;
    }

    private long read() {
        try (var in = new FileInputStream(uptime.toFile())) {
            var bytes = new byte[MAX_LINE_BYTES];
            var text = new String(bytes, 0, in.read(bytes), StandardCharsets.ISO_8859_1);
            return (long) (Double.parseDouble(text.substring(0, text.indexOf(' '))) * NANOS);
        } catch (IOException | RuntimeException _) {
            return UNKNOWN;
        }
    }
}
