package dev.casty.runtime.actor.host;

import dev.casty.runtime.dispatch.Runner;
import org.jspecify.annotations.Nullable;

/** Why Casty may run the current handler again, although a transaction of its earlier attempt has been committed. */
public enum Repetition {
    NONE,
    /** It handles a delivery, a reminder, a {@code once} request or the event of a projection. */
    RETRIED,
    /** It handles a call in a durable actor, whose caller takes a failure to mean that nothing has happened. */
    CALLED;

    private static final ThreadLocal<@Nullable Repetition> OUTSIDE_ACTORS = new ThreadLocal<>();

    /** Implemented by an actor. */
    public interface Source {
        /** Called on the actor's thread. */
        Repetition repetition();
    }

    public static Repetition current() {
        if (Runner.currentTask() instanceof Source actor) {
            return actor.repetition();
        }
        return OUTSIDE_ACTORS.get() == null ? NONE : RETRIED;
    }

    /** Marks a thread that is not an actor's as running a handler that is retried, until {@link #leave}. */
    public static void enter() {
        OUTSIDE_ACTORS.set(RETRIED);
    }

    public static void leave() {
        OUTSIDE_ACTORS.remove();
    }
}
