package dev.casty.cluster.transport;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** A transport's connection and traffic counters. All but {@link #open} are cumulative. Thread-safe. */
public final class TransportCounters {
    /** Open connections, including those still in the handshake. */
    public final AtomicLong open = new AtomicLong();

    /** Inbound connections that were adopted. */
    public final AtomicLong accepted = new AtomicLong();

    /** Outbound connections that were adopted. */
    public final AtomicLong dialed = new AtomicLong();

    /** Connections closed for a protocol violation after the handshake. */
    public final AtomicLong malformed = new AtomicLong();

    /** Connections that ended in the middle of a frame. */
    public final AtomicLong truncated = new AtomicLong();

    /** Frame bytes received, including headers. */
    public final AtomicLong bytesIn = new AtomicLong();

    /** Frame bytes written, including headers. */
    public final AtomicLong bytesOut = new AtomicLong();

    /** Frames sent and received, excluding {@link Lane#CONTROL}. */
    private final AtomicLong messages = new AtomicLong();

    private final Map<RefusalReason, LongAdder> refused = new ConcurrentHashMap<>();
    private final Map<Lane, LongAdder> dropped = new ConcurrentHashMap<>();

    public TransportCounters() {}

    /** Returns the total bytes sent and received. */
    public long bytes() {
        return bytesIn.getPlain() + bytesOut.getPlain();
    }

    /** Counts a sent or received frame. Plain access suffices, because only the event loop uses this counter. */
    public void frame(Lane lane) {
        if (lane != Lane.CONTROL) {
            messages.setPlain(messages.getPlain() + 1);
        }
    }

    public long messages() {
        return messages.getPlain();
    }

    /** Returns the counter of failed handshakes, regardless of which side refused. */
    public LongAdder refused(RefusalReason reason) {
        return refused.computeIfAbsent(reason, _ -> new LongAdder());
    }

    /** Returns the counter of frames that were dropped because their lane was full or connecting failed. */
    public LongAdder dropped(Lane lane) {
        return dropped.computeIfAbsent(lane, _ -> new LongAdder());
    }
}
