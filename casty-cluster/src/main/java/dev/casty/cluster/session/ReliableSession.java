package dev.casty.cluster.session;

import dev.casty.runtime.time.ExponentialBackoff;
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
public final class ReliableSession {
    /** The initial retransmission timeout, which doubles with each retry. */
    private static final long MIN_RETRY_MILLIS = 250;

    private static final long MAX_RETRY_MILLIS = 4_000;
    /** How long an acknowledgement is delayed in the hope of piggybacking it. */
    private static final long ACKNOWLEDGE_NANOS = 20_000_000;
    /** The number of received bytes that triggers an immediate acknowledgement. */
    private static final int ACKNOWLEDGE_BYTES = 256 * 1024;

    private static final long NEVER = Long.MAX_VALUE;

    private final long to;
    private final long number;
    private final Effects effects;
    private final RetransmitQueue outgoing = new RetransmitQueue();
    private final ReorderBuffer incoming;
    private final ExponentialBackoff timeout = ExponentialBackoff.ofMillis(MIN_RETRY_MILLIS, MAX_RETRY_MILLIS);
    private long retryAt = NEVER;
    private long acknowledgeAt = NEVER;
    private long unacknowledgedBytes;
    /** The peer's latest session that has acknowledged data, or 0. */
    private long acknowledgedBy;

    private boolean forgotten;

    /** The outputs of a session. */
    public interface Effects {
        /** Sends and releases a frame, which may be lost. */
        void sendFrame(ByteBuf frame);

        /** Delivers a chunk of the peer's stream. It is valid only during the call. */
        void received(ByteBuf chunk);

        /** Reports that the peer has started a new session, so any incomplete item must be discarded. */
        void restarted();

        /** Reports, once, that the peer has lost its state for this session, so nothing more can be delivered in it. */
        void forgotten();

        /** Reports newly acknowledged bytes. */
        void acknowledged(long bytes);
    }

    private ReliableSession(long to, long number, ReorderBuffer incoming, Effects effects) {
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
    public static ReliableSession first(long to, long number, Effects effects) {
        return new ReliableSession(to, number, new ReorderBuffer(), effects);
    }

    /** Starts a new outgoing stream and keeps the incoming one. The caller owns the abandoned chunks. */
    public Successor restart(long nextNumber) {
        return new Successor(new ReliableSession(to, nextNumber, incoming, effects), outgoing.abandon());
    }

    /**
     * The result of {@link #restart}.
     *
     * @param session the new session
     * @param lost the chunks of the old stream that may not have arrived, in order
     */
    public record Successor(ReliableSession session, List<ByteBuf> lost) {}

    /**
     * Sends a chunk and takes ownership of it.
     *
     * @param startsItem whether the chunk starts at an item boundary
     */
    public void send(ByteBuf chunk, boolean startsItem, long now) {
        outgoing.add(chunk, startsItem);
        sendWaiting(now);
    }

    private void sendWaiting(long now) {
        for (var next = outgoing.next(); next != null; next = outgoing.next()) {
            transmit(next);
            if (retryAt == NEVER) {
                retryAt = now + timeout.currentNanos();
            }
        }
    }

    private void transmit(RetransmitQueue.Chunk chunk) {
        effects.sendFrame(header(chunk.number()).prependTo(chunk.bytes().retainedDuplicate()));
    }

    private SessionHeader header(long chunkNumber) {
        acknowledgeAt = NEVER;
        unacknowledgedBytes = 0;
        return new SessionHeader(to, number, chunkNumber, incoming.session(), incoming.last());
    }

    /** Handles a frame from the peer. Returns false if it is malformed. */
    public boolean receive(long self, ByteBuf bytes, long now) {
        var read = SessionHeader.read(bytes);
        if (read.isEmpty()) {
            return false;
        }
        var frame = read.get();
        if (frame.to() == self) {
            if (frame.acknowledgedSession() == number) {
                acknowledged(frame, now);
            }
            if (frame.number() > 0) {
                onChunk(frame, bytes, now);
            }
        }
        return true;
    }

    private void acknowledged(SessionHeader frame, long now) {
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
            timeout.reset();
            retryAt = outgoing.hasUnacknowledged() ? now + timeout.currentNanos() : NEVER;
            effects.acknowledged(freed);
            sendWaiting(now);
        }
    }

    private void onChunk(SessionHeader frame, ByteBuf bytes, long now) {
        int size = bytes.readableBytes();
        switch (incoming.arrived(frame.session(), frame.number())) {
            case NEW_SESSION -> {
                effects.restarted();
                deliver(bytes, size, now);
            }
            case NEXT -> deliver(bytes, size, now);
            // The acknowledgement was lost or is still in flight, so repeat it.
            case DUPLICATE -> scheduleAcknowledgement(ACKNOWLEDGE_BYTES, now);
            case EARLY -> {
                incoming.buffer(frame.session(), frame.number(), bytes);
                // If nothing has ever arrived in order, acknowledge 0, so that the peer can tell it was forgotten.
                if (incoming.last() == 0) {
                    scheduleAcknowledgement(0, now);
                }
            }
            case STALE -> {}
        }
    }

    /** Delivers a chunk and any buffered chunks that follow it. */
    private void deliver(ByteBuf first, int size, long now) {
        int bytes = size;
        effects.received(first);
        for (var next = incoming.next(); next != null; next = incoming.next()) {
            bytes += next.readableBytes();
            effects.received(next);
        }
        scheduleAcknowledgement(bytes, now);
    }

    private void scheduleAcknowledgement(int size, long now) {
        unacknowledgedBytes += size;
        if (unacknowledgedBytes >= ACKNOWLEDGE_BYTES) {
            effects.sendFrame(header(0).toFrame());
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
        retryAt = outgoing.hasUnacknowledged() ? now + timeout.currentNanos() : NEVER;
    }

    /** Runs the work that is due. Call it at or after {@link #nextDeadline}. */
    public void tick(long now) {
        if (acknowledgeAt <= now) {
            effects.sendFrame(header(0).toFrame());
        }
        if (retryAt <= now) {
            timeout.increase();
            resend(now);
        }
    }

    /** Returns whether a retransmission timeout has expired with no acknowledgement since. */
    public boolean isStalled() {
        return timeout.hasIncreased();
    }

    /** Returns when {@link #tick} is next due, or {@link Long#MAX_VALUE} if nothing is pending. */
    public long nextDeadline() {
        return Math.min(acknowledgeAt, retryAt);
    }
}
