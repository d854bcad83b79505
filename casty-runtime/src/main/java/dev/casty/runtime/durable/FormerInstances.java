package dev.casty.runtime.durable;

import dev.casty.Behavior;
import dev.casty.spi.Restored;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs callbacks that refer to an actor instance from before a restart, and fails them if they modify that instance.
 * Confined to the actor's thread.
 */
public final class FormerInstances {
    private final PersistentActor actor;
    private final KnownState state;
    private final Consumer<Throwable> discard;
    /** The stale instance whose callback is running, or null. */
    private @Nullable Incarnation running;

    /**
     * Creates the guard for one actor.
     *
     * @param discard rolls back everything that was done in the actor's current turn
     */
    FormerInstances(PersistentActor actor, KnownState state, Consumer<Throwable> discard) {
        this.actor = actor;
        this.state = state;
        this.discard = discard;
    }

    /**
     * Returns the instance whose code is running, which is the given one unless a stale callback is in progress.
     * Returns null if the actor has no durable state to lose.
     */
    public @Nullable Incarnation running(Object instance) {
        if (!state.isKept()) {
            return null;
        }
        var former = running;
        return former == null ? new Incarnation(instance, actor.behaviors()) : former;
    }

    /**
     * Runs a callback that may refer to a stale instance. Changes to that instance are lost, so if there are any, the
     * callback's effects are discarded too.
     *
     * @return the error to report if the callback has modified the instance, otherwise null
     */
    public @Nullable IllegalStateException run(Incarnation former, Runnable body) {
        running = former;
        try {
            if (!former.isChangedBy(body, actor.instance(), state.of(List.of()))) {
                return null;
            }
        } finally {
            running = null;
        }
        var change = new IllegalStateException("a callback of " + actor.path()
                + " modified fields of the instance from before a restart, so the changes"
                + " are lost. In ctx.pipeToSelf(...), send a message to self and modify the fields in its handler");
        discard.accept(change);
        return change;
    }

    /** Recreates a stale instance's behavior for the given instance. */
    public Restored<?> remake(Behavior behavior, Object instance) {
        return state.of(List.of()).remake(instance, behavior);
    }
}
