package dev.casty.runtime.actor.host;

import dev.casty.ReplyTo;
import dev.casty.runtime.actor.delivery.DeliveryPosition;
import dev.casty.runtime.actor.delivery.RequestTag;
import dev.casty.runtime.actor.origin.OriginMark;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A message whose sender is waiting for the reply. The first outcome wins, whichever thread sets it. Thread-safe.
 *
 * <p>The {@link ReplyTo} methods reply on behalf of the asked actor, once its changes are durable. {@link #answer} and
 * {@link #fail(AskFailure)} take effect immediately.
 */
public interface PendingAsk extends ReplyTo<Object> {
    Object message();

    /** Returns the position of a reliable delivery, or null for an ordinary ask. */
    default @Nullable DeliveryPosition delivery() {
        return null;
    }

    /** Returns the tag of a {@code once} request or a call, or null. */
    default @Nullable RequestTag tag() {
        return null;
    }

    /** Returns the headers, such as the trace context, that accompany the message to another node. */
    default Map<String, String> headers() {
        return Map.of();
    }

    /** Returns null unless the ask stems from a repeatable turn. */
    default @Nullable OriginMark origin() {
        return null;
    }

    /** Whether this node has read the message from another version of its class. */
    default boolean isConverted() {
        return false;
    }

    /** Returns the actor that has asked another node without blocking, and so may get the reply as a message. */
    default @Nullable HostedActor caller() {
        return null;
    }

    /** Returns the receiver. */
    ActorEndpoint asked();

    /** Returns the time left in which delivery is still useful; zero or less if the caller no longer waits. */
    long nanosLeft();

    /** Whether the ask has an outcome. */
    boolean isDone();

    /** Completes the ask; null is an acknowledgement. A reply that comes too late becomes a dead letter. */
    void answer(@Nullable Object reply);

    /** Fails the ask. Returns false if it already had an outcome. */
    boolean fail(AskFailure failure);

    /** Replies without a value, once the asked actor's changes are durable. */
    void acknowledge();

    /** Fails the ask with a failure from another source, once the asked actor's changes are durable. */
    void failWhenDurable(AskFailure failure);
}
