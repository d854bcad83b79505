package dev.casty.runtime.actor.turn;

import dev.casty.runtime.dispatch.Runner;
import java.util.concurrent.Callable;

/** Tells code that a handler calls, such as a transaction, how the handler's message has arrived. */
public final class CurrentWay {
    private static final ScopedValue<Way> OUTSIDE_ACTORS = ScopedValue.newInstance();

    private CurrentWay() {}

    /** Returns {@link Way#SEND} if the thread runs no handler. */
    public static Way get() {
        return Runner.currentTask() instanceof Receiver actor ? actor.input().way() : OUTSIDE_ACTORS.orElse(Way.SEND);
    }

    /** Runs the handler of an effect on a thread that is not an actor's. */
    public static <T> T asEffect(Callable<T> handler) throws Exception {
        return ScopedValue.where(OUTSIDE_ACTORS, Way.EFFECT).call(handler::call);
    }
}
