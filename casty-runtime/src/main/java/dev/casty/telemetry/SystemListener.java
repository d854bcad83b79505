package dev.casty.telemetry;

import dev.casty.SystemEvent;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A listener for actor lifecycle events, failures, journal writes and cluster connections. Register it with
 * {@link dev.casty.ActorSystem.Builder#listener}, or at any time with {@link dev.casty.ActorSystem#listen}. To observe
 * individual messages as well, implement {@link MessageListener}. All callbacks do nothing by default, and later
 * versions may add more.
 *
 * <p><b>Threading.</b> Callbacks about actors are invoked synchronously on the thread on which the event occurs, so a
 * listener must be thread-safe. {@link #handlerRunsLong}, {@link #effectStuck}, {@link #journalWritten},
 * {@link #linkUp} and {@link #linkDown} are instead queued, and invoked one at a time on another thread. If 10,000 of
 * these calls are pending, further ones are dropped and their number is logged.
 *
 * <p><b>Failures and blocking.</b> An exception from a listener is logged and does not affect the actor. A slow
 * synchronous callback delays the actor that it reports on, as a slow handler would, but no other actor. A callback
 * must never wait for that actor.
 *
 * @since 0.1.0
 */
public interface SystemListener {
    /** Called when an actor has started or restarted, after its constructor and start hook have run. */
    default void actorStarted(ActorInfo actor) {}

    /**
     * Called when an actor has stopped or been passivated.
     *
     * @param passivated whether the actor was only removed from memory, and will be reactivated by its next message
     */
    default void actorStopped(ActorInfo actor, boolean passivated) {}

    /**
     * Called when a handler has been running for a second, and again for each further second.
     *
     * @param message the message being handled, or null in a hook or the constructor
     * @param time how long the handler has been running, accurate to about 500 ms
     */
    default void handlerRunsLong(ActorInfo actor, @Nullable Object message, Duration time) {}

    /** Called when an ask times out. */
    default void askTimedOut(ActorInfo asked, Object message) {}

    /**
     * Called when a delivery, reply or reminder has been failing or unanswered for a minute, and again at growing
     * intervals while it remains stuck. {@link #event} gets the same report as a {@link SystemEvent.EffectStuck}.
     */
    default void effectStuck(StuckEffect effect) {}

    /** Called when the journal has made a batch of entries durable. */
    default void journalWritten(JournalWrite write) {}

    /** Called when a connection to the node with this address is established or re-established. */
    default void linkUp(String node) {}

    /** Called when the node with this address has left the cluster or been declared dead. */
    default void linkDown(String node) {}

    /**
     * Called for each {@link SystemEvent}, such as a failure, a restart or a dead letter. Unlike a subscriber of
     * {@link dev.casty.ActorSystem#events}, this method is called synchronously and never misses an event.
     *
     * @param actor the actor's class, or null if it is unknown
     */
    default void event(SystemEvent event, @Nullable Class<?> actor) {}

    /**
     * Returns whether this listener logs {@linkplain #event events} itself, in which case the system doesn't log them.
     * This method is evaluated when listeners are registered or removed. The default returns false.
     */
    default boolean logsEvents() {
        return false;
    }
}
