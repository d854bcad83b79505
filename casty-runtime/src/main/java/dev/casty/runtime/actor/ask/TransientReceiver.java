package dev.casty.runtime.actor.ask;

import dev.casty.runtime.actor.delivery.RequestStatus;
import dev.casty.runtime.actor.delivery.RequestTag;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Rejects reliable deliveries that reach a non-durable actor out of order, but doesn't deduplicate retries. It rejects
 * a late attempt from a sender's previous activation once a newer delivery has arrived. Confined to the actor's thread.
 */
public final class TransientReceiver {
    /** The least recently used sequences are forgotten. */
    private static final int MAX_SEQUENCES = 4096;

    /**
     * An activation that has ended never retries. A sender that keeps repeating an old delivery is therefore the
     * current one, restored from a backup, and is let through.
     */
    private static final int MAX_REJECTIONS = 3;

    private static final RequestStatus NO_REPLY = new RequestStatus(RequestStatus.Kind.NO_REPLY, "");

    private final SequencedMap<Long, Position> positions = new LinkedHashMap<>(4, 0.75f, true);

    private static final class Position {
        long highest;
        int rejections;
        /** The latest delivery, until it is known to be answered. */
        @Nullable
        DeliveredMessage latest;

        boolean owesReply;
    }

    /** Whether the delivery should be handled. If not, it has been answered. */
    public boolean accepts(DeliveredMessage delivered) {
        var tag = delivered.tag();
        if (tag != null && tag.kind() == RequestTag.Kind.INQUIRY) {
            delivered.complete(NO_REPLY);
            return false;
        }
        var position = positions.computeIfAbsent(delivered.sequence(), any -> new Position());
        if (positions.size() > MAX_SEQUENCES) {
            positions.pollFirstEntry();
        }
        var latest = position.latest;
        if (delivered.isDone()) {
            return false; // withdrawn
        } else if (delivered.isClosing()) {
            position.highest = Long.MAX_VALUE;
            position.latest = null;
            delivered.answer(null);
            return false;
        } else if (delivered.number() < position.highest && position.rejections++ < MAX_REJECTIONS) {
            delivered.rejectAsLate();
            return false;
        } else if (delivered.previous() > 0
                && (latest == null || latest.number() != delivered.previous() || !latest.hasSucceeded())) {
            delivered.rejectAsEarly(); // the sender pipelines, because the class is durable and only this spec is not
            return false;
        }
        position.highest = delivered.number();
        position.rejections = 0;
        position.latest = delivered;
        position.owesReply = false;
        if (RequestTag.WITHDRAWAL.equals(delivered.tag())) {
            delivered.complete(NO_REPLY);
            return false;
        }
        return true;
    }

    /** Notes that the handler has taken a {@code ReplyTo} for a delivery. */
    public void defersReply(DeliveredMessage delivered) {
        var position = positions.get(delivered.sequence());
        if (position != null) {
            position.owesReply = true;
        }
    }

    /** Fails the deliveries whose {@code ReplyTo} is lost with the instance, so that their senders retry. */
    public void instanceEnded() {
        for (var position : positions.values()) {
            if (position.owesReply && position.latest != null) {
                position.latest.rejectAsAbandoned();
            }
        }
    }
}
