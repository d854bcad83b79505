package dev.casty.runtime.actor.turn;

import dev.casty.runtime.dispatch.Runner;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Tells code that a handler calls, such as a transaction, how the handler's message has arrived. */
public final class CurrentWay {
    private static final ThreadLocal<@Nullable Way> OUTSIDE_ACTORS = new ThreadLocal<>();

    private CurrentWay() {}

    /** Returns {@link Way#SEND} if the thread runs no handler. */
    public static Way get() {
        return Runner.currentTask() instanceof Receiver actor
                ? actor.input().way()
                : Objects.requireNonNullElse(OUTSIDE_ACTORS.get(), Way.SEND);
    }

    /** Marks a thread that is not an actor's as handling an effect, until {@link #leave}. */
    public static void enterEffect() {
        OUTSIDE_ACTORS.set(Way.EFFECT);
    }

    public static void leave() {
        OUTSIDE_ACTORS.remove();
    }
}
