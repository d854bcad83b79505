package dev.casty.cluster.session;

import io.netty.buffer.ByteBuf;
import java.util.List;

/**
 * One end of an ordered, duplicate-free byte stream to a peer process, on top of an unreliable transport.
 *
 * <p>Outgoing chunks are numbered and kept until they are acknowledged, and are retransmitted after a timeout or a
 * reconnect. Incoming chunks are delivered once and in order. If the peer dies, unacknowledged chunks may or may not
 * have arrived.
 *
 * <p>Not thread-safe. Times are monotonic nanoseconds.
 */
public final class Session {
    /** The initial retransmission timeout, which doubles with each retry. */
    private static final long FIRST_RETRY_NANOS = 250_000_000;

    private static final long LONGEST_RETRY_NANOS = 4_000_000_000L;
    /** How long an acknowledgement is delayed in the hope of piggybacking it. */
    private static final long ACKNOWLEDGE_NANOS = 20_000_000;
    /** The number of received bytes that triggers an immediate acknowledgement. */
    private static final int ACKNOWLEDGE_BYTES = 256 * 1024;

    private static final long NEVER = Long.MAX_VALUE;

    private final long to;
    private final long number;
    private final Effects effects;
    private final Outgoing outgoing = new Outgoing();
    private final Incoming incoming;
    private long retryNanos = FIRST_RETRY_NANOS;
    private long retryAt = NEVER;
    private long acknowledgeAt = NEVER;
    private long unacknowledgedBytes;
    /** The peer's latest session that has acknowledged data, or 0. */
    private long acknowledgedBy;

    private boolean forgotten;

    /** The outputs of a session. */
    public interface Effects {
        /** Sends and releases a frame, which may be lost. */
        void send(ByteBuf frame);

        /** Delivers a chunk of the peer's stream. It is valid only during the call. */
        void received(ByteBuf part);

        /** Reports that the peer has started a new session, so any incomplete item must be discarded. */
        void restarted();

        /** Reports, once, that the peer has lost its state for this session, so nothing more can be delivered in it. */
        void forgotten();

        /** Reports newly acknowledged bytes. */
        void acknowledged(long bytes);
    }

    private Session(long to, long number, Incoming incoming, Effects effects) {
        this.to = to;
        this.number = number;
        this.incoming = incoming;
        this.effects = effects;
    }

    /**
     * Creates the first session with a peer.
     *
     * @param to the peer's uid
     * @param number greater than the number of any earlier session of this process, with any peer
     */
    public static Session first(long to, long number, Effects effects) {
        return new Session(to, number, new Incoming(), effects);
    }

    /** Starts a new outgoing stream and keeps the incoming one. The caller owns the abandoned chunks. */
    public Successor restart(long nextNumber) {
        return new Successor(new Session(to, nextNumber, incoming, effects), outgoing.giveUp());
    }

    /**
     * The result of {@link #restart}.
     *
     * @param session the new session
     * @param lost the chunks of the old stream that may not have arrived, in order
     */
    public record Successor(Session session, List<ByteBuf> lost) {}

    /**
     * Sends a chunk and takes ownership of it.
     *
     * @param begins whether the chunk starts at an item boundary
     */
    public void send(ByteBuf part, boolean begins, long now) {
        outgoing.add(part, begins);
        sendWaiting(now);
    }

    private void sendWaiting(long now) {
        for (var next = outgoing.next(); next != null; next = outgoing.next()) {
            transmit(next);
            if (retryAt == NEVER) {
                retryAt = now + retryNanos;
            }
        }
    }

    private void transmit(Outgoing.Part part) {
        effects.send(head(part.number()).with(part.bytes().retainedDuplicate()));
    }

    private Frame head(long partNumber) {
        acknowledgeAt = NEVER;
        unacknowledgedBytes = 0;
        return new Frame(to, number, partNumber, incoming.session(), incoming.last());
    }

    /** Handles a frame from the peer. Returns false if it is malformed. */
    public boolean receive(long self, ByteBuf bytes, long now) {
        var read = Frame.read(bytes);
        if (read.isEmpty()) {
            return false;
        }
        var frame = read.get();
        if (frame.to() == self) {
            if (frame.acknowledgedSession() == number) {
                acknowledged(frame, now);
            }
            if (frame.number() > 0) {
                part(frame, bytes, now);
            }
        }
        return true;
    }

    private void acknowledged(Frame frame, long now) {
        if (frame.acknowledged() == 0) {
            // Either the frame is old, or a later session of the peer has lost what an earlier one acknowledged.
            if (acknowledgedBy > 0 && frame.session() > acknowledgedBy && !forgotten) {
                forgotten = true;
                effects.forgotten();
            }
            return;
        }
        acknowledgedBy = Math.max(acknowledgedBy, frame.session());
        long freed = outgoing.acknowledge(frame.acknowledged());
        if (freed > 0) {
            retryNanos = FIRST_RETRY_NANOS;
            retryAt = outgoing.hasUnacknowledged() ? now + retryNanos : NEVER;
            effects.acknowledged(freed);
            sendWaiting(now);
        }
    }

    private void part(Frame frame, ByteBuf bytes, long now) {
        int size = bytes.readableBytes();
        switch (incoming.arrived(frame.session(), frame.number())) {
            case TAKE_ANEW -> {
                effects.restarted();
                take(bytes, size, now);
            }
            case TAKE -> take(bytes, size, now);
            // The acknowledgement was lost or is still in flight, so repeat it.
            case KNOWN -> arrived(ACKNOWLEDGE_BYTES, now);
            case EARLY -> {
                incoming.keep(frame.session(), frame.number(), bytes);
                // If nothing has ever arrived in order, acknowledge 0, so that the peer can tell it was forgotten.
                if (incoming.last() == 0) {
                    arrived(0, now);
                }
            }
            case STALE -> {}
        }
    }

    /** Delivers a chunk and any buffered chunks that follow it. */
    private void take(ByteBuf first, int size, long now) {
        int bytes = size;
        effects.received(first);
        for (var next = incoming.next(); next != null; next = incoming.next()) {
            bytes += next.readableBytes();
            effects.received(next);
        }
        arrived(bytes, now);
    }

    private void arrived(int size, long now) {
        unacknowledgedBytes += size;
        if (unacknowledgedBytes >= ACKNOWLEDGE_BYTES) {
            effects.send(head(0).alone());
        } else if (acknowledgeAt == NEVER) {
            acknowledgeAt = now + ACKNOWLEDGE_NANOS;
        }
    }

    /** Retransmits, because frames sent over the previous connection may have been lost. */
    public void reconnected(long now) {
        resend(now);
    }

    private void resend(long now) {
        outgoing.unacknowledged().forEach(this::transmit);
        retryAt = outgoing.hasUnacknowledged() ? now + retryNanos : NEVER;
    }

    /** Runs the work that is due. Call it at or after {@link #nextDeadline}. */
    public void tick(long now) {
        if (acknowledgeAt <= now) {
            effects.send(head(0).alone());
        }
        if (retryAt <= now) {
            retryNanos = Math.min(LONGEST_RETRY_NANOS, retryNanos * 2);
            resend(now);
        }
    }

    /** Returns whether a retransmission timeout has expired with no acknowledgement since. */
    public boolean isStalled() {
        return retryNanos > FIRST_RETRY_NANOS;
    }

    /** Returns when {@link #tick} is next due, or {@link Long#MAX_VALUE} if nothing is pending. */
    public long nextDeadline() {
        return Math.min(acknowledgeAt, retryAt);
    }
}
