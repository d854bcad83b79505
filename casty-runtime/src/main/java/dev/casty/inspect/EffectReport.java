package dev.casty.inspect;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An effect that a durable actor has committed and that is not finished. The message's contents are left out.
 *
 * @param actor the path of the actor whose state holds the effect: the sender, or the owner of a reminder. For a
 *     projection, it is {@code /projection:} and its name
 * @param actorType that actor's class name, such as {@code "Cart"}
 * @param node the address of the node that owns the actor, or the system's name outside a cluster
 * @param id identifies the effect within its actor. For a delivery it is the delivery id, and for a reminder it is
 *     {@code name@dueMillis}
 * @param kind the kind of effect
 * @param status whether it is pending, failing or dead-lettered
 * @param receiver the path of the actor that has to handle the message
 * @param message the message's class name, such as {@code "Gateway.Charge"}
 * @param since when a dead letter was given up, or when a reminder is due. For other effects it is the earliest time at
 *     which the node knows them to have been pending. Null if a stored dead letter has no time
 * @param attempts the number of unsuccessful attempts; except for a dead letter, only those on this node
 * @param lastError the cause of the last failure, truncated; empty if there was none
 * @since 0.1.0
 */
public record EffectReport(
        String actor,
        String actorType,
        String node,
        String id,
        Kind kind,
        Status status,
        String receiver,
        String message,
        @Nullable Instant since,
        int attempts,
        String lastError) {
    /** The kind of an effect. */
    public enum Kind {
        /** A message that was sent with {@code deliverTo}. */
        DELIVERY,
        /** An event on its way to a follower, or one that holds up a projection. */
        EVENT,
        /** A call without a result, or the withdrawal of a call whose deadline has passed. */
        CALL,
        /** The reply to a delivery or the result of a call, which the sender has yet to handle. */
        REPLY,
        /** A delivery or reply that its receiver has stashed. */
        STASHED,
        /** A reminder. */
        REMINDER,
        /** Bookkeeping, such as closing a channel. It is listed only if it is due and its actor can't be created. */
        CLEANUP
    }

    /** The status of an effect. */
    public enum Status {
        /** It is in transit, or waits for its time or for an earlier message. */
        PENDING,
        /** It has failed, is unanswered or can't be attempted, and will be retried. */
        FAILING,
        /** Its retry policy allows no further attempt. It is kept until it is resent or dropped. */
        DEAD_LETTER
    }

    /** Returns the time that has passed {@link #since}; zero if that is unknown or in the future. */
    public Duration age(Instant now) {
        return since == null || since.isAfter(now) ? Duration.ZERO : Duration.between(since, now);
    }
}
