package dev.casty.benchmarks.remote;

import dev.casty.benchmarks.workload.Work;

/** The traffic patterns of the remote messaging benchmarks. */
enum Traffic implements Work {
    /** Sequential asks from a platform thread. */
    ONE(1, 1 << 16, 76),
    /** Asks, {@link #IN_FLIGHT} at a time. */
    WINDOW(Traffic.IN_FLIGHT, 1 << 22, 28),
    /** One-way messages, followed by a final ask. */
    TELLS(1 << 12, 1 << 23, Traffic.TELL_BYTES);

    /** The number of asks in flight in the throughput benchmarks. */
    static final int IN_FLIGHT = 1024;
    /** The size of a one-way message on the wire, including its framing overhead in a stream. */
    static final int TELL_BYTES = 64;
    /** The string length in a one-way message. The other bytes are its number, type, recipient and their lengths. */
    static final int TEXT_LENGTH = 42;

    private final long step;
    private final long maxSize;
    private final int bytes;

    Traffic(long step, long maxSize, int bytes) {
        this.step = step;
        this.maxSize = maxSize;
        this.bytes = bytes;
    }

    /** Returns the bytes that Casty sends per message, including any frame header. Replies are a little smaller. */
    int bytes() {
        return bytes;
    }

    @Override
    public String id() {
        return name();
    }

    @Override
    public long step() {
        return step;
    }

    @Override
    public long maxSize() {
        return maxSize;
    }
}
