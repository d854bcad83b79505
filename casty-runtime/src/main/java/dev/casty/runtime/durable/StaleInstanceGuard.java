package dev.casty.runtime.durable;

import dev.casty.Behavior;
import dev.casty.spi.Restored;
import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs callbacks that refer to an actor instance from before a restart, and fails them if they modify that instance.
 * Confined to the actor's thread.
 */
public final class StaleInstanceGuard {

    private final PersistentActor actor;
    private final LoadedState state;
    /** The stale instance whose callback is running, or null. */
    private @Nullable ActorInstance running;

    /** The objects that the latest callback may have captured. */
    private @Nullable ActorInstance latest;

    /** The latest instance that was abandoned with unanswered asks, for as long as they refer to it. */
    private WeakReference<@Nullable WatchedInstance> abandoned = new WeakReference<>(null);

    StaleInstanceGuard(PersistentActor actor, LoadedState state) {
        this.actor = actor;
        this.state = state;
    }

    /**
     * Returns the instance whose code is running, which is the given one unless a stale callback is in progress.
     * Returns null if the actor has no durable state to lose.
     */
    public @Nullable ActorInstance running(Object instance) {
        if (!state.hasDurableState()) {
            return null;
        } else if (running != null) {
            return running;
        }
        var known = latest != null && latest.instance() == instance ? latest.fields() : null;
        var fields = IntStream.range(0, state.type().size())
                .mapToObj(field -> known == null || known.get(field).areReplaced()
                        ? collectionsIn(instance, field)
                        : known.get(field))
                .toList();
        latest = new ActorInstance(instance, actor.behaviors(), fields);
        return latest;
    }

    private CapturedCollections collectionsIn(Object instance, int field) {
        return new CapturedCollections(visitor -> state.decode(List.of()).forEachCollection(instance, field, visitor));
    }

    /** Called before a field of the running instance is restored. */
    void beforeRestore(int field) {
        if (latest != null) {
            latest.fields().get(field).beforeRestore();
        }
    }

    /**
     * Runs a callback that may refer to a stale instance. Changes to that instance are lost, so if there are any, the
     * caller must discard the callback's effects too.
     *
     * @return the error to report if the callback has modified the instance, otherwise null
     */
    public @Nullable IllegalStateException run(ActorInstance stale, Runnable body) {
        var encoder = state.decode(List.of());
        stale.fields().forEach(CapturedCollections::beforeRestore);
        // So that the callback can't expose rolled-back values.
        ignoring(() -> encoder.copy(actor.instance(), stale.instance()));
        var before = encoder.encodeAll(stale.instance(), stale.behaviors());
        running = stale;
        boolean hasLostChange;
        try {
            hasLostChange = stale.losesChangeOf(() -> ignoring(body));
        } finally {
            running = null;
        }
        if (!hasLostChange && Arrays.equals(before, encoder.encodeAll(stale.instance(), stale.behaviors()))) {
            return null;
        }
        return new IllegalStateException("a callback of " + actor.path()
                + " modified fields of the instance from before a restart, so the changes"
                + " are lost. In ctx.pipeToSelf(...), send a message to self and modify the fields in its handler");
    }

    /** Recreates a stale instance's behavior for the given instance. */
    public Restored<?> recreate(Behavior behavior, Object instance) {
        return state.decode(List.of()).recreate(instance, behavior);
    }

    public WatchedInstance watch() {
        var instance = actor.instance();
        var encoder = state.decode(List.of());
        var behaviors = actor.behaviors();
        return new WatchedInstance(instance, () -> encoder.encodeAll(instance, behaviors));
    }

    /** Watches the actor's instance, whose fields are no longer written. */
    public WatchedInstance abandon() {
        var known = abandoned.get();
        if (known == null || known.instance != actor.instance()) {
            known = watch();
            abandoned = new WeakReference<>(known);
        }
        return known;
    }

    /** Runs a hook or a callback whose changes to the abandoned instance no reply depends on. */
    public void ignoring(Runnable code) {
        var known = abandoned.get();
        if (known == null) {
            code.run();
        } else {
            known.ignoring(() -> {
                code.run();
                return true;
            });
        }
    }
}
