package dev.casty.telemetry;

import dev.casty.SystemEvent;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Is told what happens in a system. Give it to the builder of a system, or to {@link dev.casty.ActorSystem#listen} at any time. A listener that wants to hear of
 * messages as well implements {@link MessageListener}. All methods do nothing unless overridden, and more may follow.
 *
 * <p><b>Threads.</b> What happens to an actor is told at once, on the thread on which it happens, so several threads may call at a time. Long handlers, the journal
 * and links are told one at a time on another thread; if more than 10,000 such calls wait, the next ones are left out, and the log says how many.
 *
 * <p><b>A listener that throws</b> harms nobody: the exception is logged, and the actor goes on as if the call had returned. <b>A slow one</b> holds up
 * the actor of which it is told, as a slow handler does, and no others. It must not wait for that actor.
 */
public interface SystemListener {
    /** An actor has begun, or begun anew after a failure: its constructor and its hook have run. */
    default void actorStarted(ActorInfo actor) {}

    /**
     * An actor has ended.
     *
     * @param passivated whether it has only left memory, and goes on with the next message
     */
    default void actorStopped(ActorInfo actor, boolean passivated) {}

    /**
     * A handler is still busy with a message that it has begun a second ago, and again for each further second.
     *
     * @param message the message; null in a hook or the constructor
     * @param time for how long, to half a second
     */
    default void handlerRunsLong(ActorInfo actor, @Nullable Object message, Duration time) {}

    /** An asker has stopped waiting for a reply. */
    default void askTimedOut(ActorInfo asked, Object message) {}

    /**
     * A delivery, reply or reminder has been failing or unanswered for a minute. Called again for the same effect at
     * growing intervals, on the thread that also reports the journal and the links.
     */
    default void effectStuck(StuckEffect effect) {}

    /** The journal has made a batch of entries safe. */
    default void journalWritten(JournalWrite write) {}

    /** There is a connection with another node again, or for the first time. */
    default void linkUp(String node) {}

    /** Another node has left, or is taken for gone. */
    default void linkDown(String node) {}

    /**
     * Something happened of which no caller was told: a failure, a restart, a dead letter. The same as {@link dev.casty.ActorSystem#events} tells, but at once,
     * and with none left out.
     *
     * @param actor the actor's class; null where it is not known
     */
    default void event(SystemEvent event, @Nullable Class<?> actor) {}

    /** Whether this listener logs the {@linkplain #event events} itself, so that the system does not. It counts when the listener is added. */
    default boolean logsEvents() {
        return false;
    }
}
