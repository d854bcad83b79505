package dev.casty.telemetry;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A listener that is notified of each message, for tracing and latency metrics. It covers sends, asks, timers,
 * reminders, {@code pipeToSelf} callbacks and {@code watch} notifications.
 *
 * <p><b>Context propagation.</b> The value that {@link #sent} returns is passed to {@link #begun}. A timer counts as
 * sent when it is set, and a {@code pipeToSelf} callback when {@code pipeToSelf} is called. A message keeps its context
 * when it is stashed, or when {@code deliverTo} retries it. For example, this listener creates an OpenTelemetry span
 * for each message:
 *
 * <pre>{@code
 * public Object sent(MessageInfo message) {
 *     return Context.current();
 * }
 *
 * public Object begun(MessageInfo message, Object context) {
 *     var span = tracer.spanBuilder(message.name()).setParent((Context) context).startSpan();
 *     return new Running(span, span.makeCurrent());
 * }
 *
 * public void ended(MessageInfo message, Object running, Throwable failure) {
 *     ((Running) running).close(failure); // closes the scope, and ends the span
 * }
 * }</pre>
 *
 * <p>{@link #begun}, the handler and {@link #ended} all run on the same thread. A thread-local value that is set in
 * {@link #begun} is therefore visible to the handler, and to {@link #sent} for the messages that the handler sends.
 *
 * @since 0.1.0
 */
public interface MessageListener extends SystemListener {
    /**
     * Returns whether a sample of the messages is enough for this listener, which is much cheaper under load. Nothing
     * is skipped below a steady rate of 10,000 messages per second and actor class. Sampling takes effect only if all
     * registered message listeners allow it, and the counts in {@link dev.casty.ActorSystem#figures} are exact either
     * way.
     *
     * <p>This method is evaluated when listeners are registered or removed. The default returns false.
     */
    default boolean sampled() {
        return false;
    }

    /**
     * Called on the sender's thread when a message is sent. For a durable sender, it is called during the send,
     * although the message is released only when the sender's change is durable.
     *
     * @return a context to pass to {@link #begun}, or null
     */
    default @Nullable Object sent(MessageInfo message) {
        return null;
    }

    /**
     * Serializes a context for a message to another node. For OpenTelemetry, these are the entries that a propagator
     * injects, such as {@code traceparent}. All listeners together are limited to 16 entries of at most 8,192
     * characters each, including the key. Entries beyond these limits are dropped. The default returns an empty map,
     * which propagates nothing.
     *
     * @param context the value that {@link #sent} returned
     */
    default Map<String, String> write(Object context) {
        return Map.of();
    }

    /**
     * Deserializes the context of a message from another node. It is not called if the message carries no entries.
     *
     * @param texts the entries that all listeners on the sending node have {@linkplain #write written}
     * @return a context to pass to {@link #begun}, as if {@link #sent} had returned it, or null
     */
    default @Nullable Object read(Map<String, String> texts) {
        return null;
    }

    /**
     * Called on the actor's thread just before the handler runs.
     *
     * @param context the value that {@link #sent} or {@link #read} returned for this message
     * @return a value to pass to {@link #ended}, or null
     */
    default @Nullable Object begun(MessageInfo message, @Nullable Object context) {
        return null;
    }

    /**
     * Called on the actor's thread after the handler has returned or thrown. Listeners are called in the reverse order
     * of their registration.
     *
     * @param running the value that {@link #begun} returned
     * @param failure the exception that the handler threw, or null
     */
    default void ended(MessageInfo message, @Nullable Object running, @Nullable Throwable failure) {}

    /**
     * Called when an actor answers with a failure although its handler doesn't throw: through {@code ReplyTo.fail},
     * {@code ctx.refuse} or a failed {@code CompletionStage}. It may be called on any thread, before or after
     * {@link #ended}.
     *
     * @param running the value that {@link #begun} returned
     */
    default void refused(MessageInfo ask, @Nullable Object running, Throwable cause) {}

    /**
     * Called when an ask completes or fails, either on the caller's thread or on the thread that delivers the outcome.
     *
     * @param context the value that {@link #sent} returned for this message
     * @param nanos how long the caller waited, in nanoseconds
     * @param failure the exception with which the ask failed, such as an {@link dev.casty.AskTimeoutException}, or null
     *     if it succeeded
     */
    default void answered(MessageInfo ask, @Nullable Object context, long nanos, @Nullable Throwable failure) {}
}
