package dev.casty.telemetry;

import org.jspecify.annotations.Nullable;

/**
 * Describes a message to a {@link MessageListener}. Within one system, all callbacks for a message receive the same
 * instance. Its values are valid only during a callback.
 *
 * @since 0.1.0
 */
public interface MessageInfo {
    /** The source of a message. Later versions may add constants. */
    enum Kind {
        /** A message that was sent without expecting a reply. */
        MESSAGE,
        /** A request whose sender expects a reply. */
        ASK,
        /**
         * A message from a reminder, or from a timer set with {@code schedule}, {@code tick} or {@code receiveTimeout}.
         */
        TIMER,
        /** A notification that a watched actor has stopped. */
        NOTICE,
        /** The callback of a {@code pipeToSelf} call whose stage has completed. */
        CONTINUATION
    }

    /** Returns the source of the message. */
    Kind kind();

    /** Returns the actor to which the message is addressed. */
    ActorInfo receiver();

    /**
     * Returns the actor that is sending the message from a handler, a hook or its constructor, or null if other code is
     * sending it. The result is meaningful only during {@link MessageListener#sent}.
     */
    default @Nullable ActorInfo sender() {
        return null;
    }

    /**
     * Returns the message itself. For a continuation, returns the stage's result or exception once it has completed.
     */
    Object message();

    /**
     * Returns the message's class name without its package, such as {@code "Cart.Add"}. An operation is named after its
     * method, as in {@code "Cart.add"}, and a continuation is {@code "pipeToSelf"}. These names have low cardinality,
     * so they are suitable as metric tags.
     */
    String name();

    /**
     * Returns the reply once the caller has received it. Returns null before that, if the ask failed, or if the message
     * is not an ask.
     */
    default @Nullable Object reply() {
        return null;
    }

    /**
     * Returns the time in nanoseconds from the message's arrival in the mailbox to the start of its handler, or -1 if
     * the handler has not started. For an unstashed message, this includes the time in the stash. It excludes the time
     * for which a durable sender held the message while waiting for its journal.
     */
    long waitingNanos();

    /** Returns the handler's duration in nanoseconds, or -1 if the handler has not finished. */
    long handlingNanos();
}
