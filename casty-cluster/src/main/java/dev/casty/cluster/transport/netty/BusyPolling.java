package dev.casty.cluster.transport.netty;

import io.netty.channel.SelectStrategy;
import io.netty.util.IntSupplier;
import java.util.function.LongSupplier;

/**
 * A Netty select strategy that spins briefly after message traffic before letting the event loop block.
 *
 * <p>Waking a thread takes longer than the work it then does, and an ask and its reply wake six threads in sequence if
 * all are asleep. Under heavy load the loop blocks immediately, so that work accumulates into batches. It also doesn't
 * spin after timers or control traffic: neither is latency-sensitive, and many nodes in one JVM would starve each
 * other.
 *
 * <p>Spinning also pauses while the cores are contended. A yield then gives a whole time slice to a compiler or a
 * database, whereas a loop that has blocked would preempt that thread as soon as a message arrives.
 */
final class BusyPolling implements SelectStrategy {
    /** How long to spin: about twice the time it takes to wake a thread. */
    static final long SPIN_NANOS = 50_000;
    /** A longer yield means that another thread needed the core for more than one message. */
    static final long SLOW_YIELD_NANOS = 200_000;

    /** Spinning pauses for this multiple of a slow yield, which bounds the share of time that such yields take. */
    static final int PAUSE_FACTOR = 50;

    /** Limits the pause after a yield that was slow for another reason, such as garbage collection. */
    static final long MAX_PAUSE_NANOS = 200_000_000;

    /** How often the load is measured. */
    private static final long MEASURE_NANOS = 1_000_000;
    /** The highest traffic, in bytes per microsecond, that counts as light load. Typical of sequential asks. */
    private static final long LIGHT_LOAD = 10;

    private final LongSupplier bytes;
    private final LongSupplier messages;
    private final LongSupplier clock;
    private final boolean singleCore;
    private long seenMessages;
    private long busyAt;
    private long pausedUntil;
    private boolean lightLoad;
    private long measuredAt;
    private long measuredBytes;

    /**
     * Creates a strategy that is driven by the transport's counters.
     *
     * @param bytes the total bytes sent and received
     * @param messages the number of latency-sensitive frames sent and received
     * @param clock the time in nanoseconds
     * @param cores the number of cores; with only one, spinning is disabled
     */
    BusyPolling(LongSupplier bytes, LongSupplier messages, LongSupplier clock, int cores) {
        this.bytes = bytes;
        this.messages = messages;
        this.clock = clock;
        singleCore = cores == 1;
        measuredAt = clock.getAsLong() - MEASURE_NANOS;
        busyAt = measuredAt;
        pausedUntil = measuredAt;
    }

    @Override
    public int calculateStrategy(IntSupplier select, boolean hasTasks) throws Exception {
        long now = clock.getAsLong();
        measure(now);
        if (!lightLoad || now - pausedUntil < 0) {
            return hasTasks ? select.get() : SELECT;
        }
        long count = messages.getAsLong();
        if (count != seenMessages) {
            seenMessages = count;
            busyAt = now;
        }
        int ready = select.get();
        if (hasTasks || ready > 0) {
            return ready;
        }
        if (now - busyAt < SPIN_NANOS) {
            yieldCore(now);
            return CONTINUE;
        }
        return SELECT;
    }

    /** The work that this thread is waiting for may come from a thread that needs the core. */
    @SuppressWarnings("ThreadPriorityCheck") // the yield is only a hint; correctness doesn't depend on it
    private void yieldCore(long startNanos) {
        Thread.yield();
        long now = clock.getAsLong();
        if (now - startNanos > SLOW_YIELD_NANOS) {
            pausedUntil = now + Math.min(PAUSE_FACTOR * (now - startNanos), MAX_PAUSE_NANOS);
        }
    }

    private void measure(long now) {
        if (now - measuredAt >= MEASURE_NANOS) {
            long count = bytes.getAsLong();
            lightLoad = !singleCore && count - measuredBytes <= LIGHT_LOAD * (now - measuredAt) / 1_000;
            measuredAt = now;
            measuredBytes = count;
        }
    }
}
