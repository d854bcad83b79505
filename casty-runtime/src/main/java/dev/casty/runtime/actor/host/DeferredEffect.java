package dev.casty.runtime.actor.host;

import java.util.function.BiConsumer;

/**
 * An outgoing action of an actor, such as a send, an ask or a reply, that is held back until the actor's earlier
 * changes are durable.
 */
public interface DeferredEffect {
    /** Returns an effect that runs a task, and that no caller waits for if it is refused. */
    static DeferredEffect of(Runnable task) {
        return of(task, (reason, cause) -> {});
    }

    /** Returns an effect that runs one task if it is released, and the other if it is refused. */
    static DeferredEffect of(Runnable onRelease, BiConsumer<String, Throwable> onRefusal) {
        return new DeferredEffect() {
            @Override
            public void release() {
                onRelease.run();
            }

            @Override
            public void refuse(String reason, Throwable cause) {
                onRefusal.accept(reason, cause);
            }
        };
    }

    /** Performs the effect. */
    void release();

    /**
     * Performs the effect, and refuses it if that throws, because the handler that caused it has already returned. Only
     * a {@link VirtualMachineError} propagates.
     */
    default void releaseOrRefuse() {
        try {
            release();
        } catch (VirtualMachineError e) {
            throw e;
        } catch (RuntimeException | Error e) {
            refuse("it could not be sent", e);
        }
    }

    /**
     * Cancels the effect, and notifies any caller that waits for it.
     *
     * @param reason a clause that explains why, such as "its change could not be written"
     */
    void refuse(String reason, Throwable cause);

    /**
     * Whether the effect may be released early when its handler blocks on another actor, which may depend on the
     * effect. False for a reply, because a reply acknowledges the handler's own changes.
     */
    default boolean mayReleaseEarly() {
        return false;
    }

    /** Whether the effect is a send or an ask that may change a durable actor. */
    default boolean reachesDurableActor() {
        return false;
    }

    /** Returns the effect to release in this one's place if that happens before the commit. */
    default DeferredEffect early() {
        return this;
    }

    /** Whether the effect does nothing but notify a waiting caller. */
    default boolean isReply() {
        return false;
    }

    /**
     * Whether any thread may release the effect, because it neither blocks nor runs user code. The actor then doesn't
     * need to be scheduled for it.
     */
    default boolean mayReleaseOnAnyThread() {
        return isReply();
    }
}
