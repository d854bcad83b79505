package dev.casty.runtime.actor.ask;

import dev.casty.runtime.actor.delivery.RequestStatus;
import dev.casty.runtime.actor.delivery.RequestTag;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Queue;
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

    /** The positions that may hold a delivery, which retains its outcome and a sender in this process. */
    private final Queue<Position> unsettled = new ArrayDeque<>(2);

    private static final class Position {
        long highest;
        int rejections;
        /** The latest delivery, until it is known to be answered. */
        @Nullable
        DeliveredMessage latest;

        boolean isUnsettled;

        /** The number of the latest delivery if that has succeeded and was released, and otherwise 0. */
        long succeeded;

        boolean hasSucceeded(long number) {
            return latest == null ? succeeded == number : latest.number() == number && latest.hasSucceeded();
        }
    }

    /** Whether the delivery should be handled. If not, it has been answered. */
    public boolean accepts(DeliveredMessage delivered) {
        var tag = delivered.tag();
        if (tag != null && tag.kind() == RequestTag.Kind.INQUIRY) {
            delivered.complete(NO_REPLY);
            return false;
        }
        var position = positions.computeIfAbsent(delivered.sequence(), _ -> new Position());
        if (positions.size() > MAX_SEQUENCES) {
            positions.pollFirstEntry().getValue().latest = null;
        }
        if (delivered.isDone() || delivered.rejectIfSentElsewhere()) {
            return false;
        } else if (delivered.isClosing()) {
            position.highest = Long.MAX_VALUE;
            position.latest = null;
            position.succeeded = 0;
            delivered.answer(null);
            return false;
        } else if (delivered.number() < position.highest && position.rejections++ < MAX_REJECTIONS) {
            delivered.rejectAsLate();
            return false;
        } else if (delivered.previous() > 0 && !position.hasSucceeded(delivered.previous())) {
            delivered.rejectAsEarly(); // the sender pipelines, because the class is durable and only this spec is not
            return false;
        }
        position.highest = delivered.number();
        position.rejections = 0;
        releaseAnswered();
        if (!position.isUnsettled) {
            position.isUnsettled = true;
            unsettled.add(position);
        }
        position.latest = delivered;

        if (RequestTag.WITHDRAWAL.equals(delivered.tag())) {
            delivered.complete(NO_REPLY);
            return false;
        }
        return true;
    }

    /** Checks two positions for each one that is added, so that the queue shrinks when deliveries are answered. */
    private void releaseAnswered() {
        for (int left = Math.min(2, unsettled.size()); left > 0; left--) {
            var position = unsettled.remove();
            var latest = position.latest;
            if (latest != null && !latest.isDone()) {
                unsettled.add(position);
            } else {
                position.succeeded = latest != null && latest.hasSucceeded() ? latest.number() : 0;
                position.latest = null;
                position.isUnsettled = false;
            }
        }
    }

    /** Fails the deliveries whose {@code ReplyTo} is lost with the instance, so that their senders retry. */
    public void instanceEnded() {
        for (var position : positions.values()) {
            if (position.latest != null && position.latest.hasReplyTo()) {
                position.latest.rejectAsAbandoned();
            }
        }
    }
}
