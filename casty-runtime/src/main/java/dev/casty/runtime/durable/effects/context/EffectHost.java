package dev.casty.runtime.durable.effects.context;

import dev.casty.runtime.actor.host.Barrier;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.durable.effects.ActorEffects;
import dev.casty.spi.ActorPlan;
import dev.casty.spi.GeneratedRef;
import dev.casty.telemetry.MessageInfo;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The view of a durable actor that its deliveries and reminders need. Called on its thread unless noted. */
public interface EffectHost {
    /** The actor's current ability to handle messages. */
    enum Status {
        /** Its start hook is running. */
        STARTING,
        RUNNING,
        /** Running, but it takes no messages because of backpressure. */
        THROTTLED,
        /** It has no instance, and is in memory only for bookkeeping. */
        DORMANT,
        /** It is restarting or stopping. */
        SUSPENDED
    }

    Status status();

    /** Whether the current thread is running the actor's turn. Thread-safe. */
    boolean isOnOwnThread();

    GeneratedRef self();

    ActorPlan plan();

    /** Returns the idle time after which the actor is passivated, or {@link Long#MAX_VALUE}. */
    long idleNanos();

    /** Returns null if the actor has no instance now. */
    @Nullable
    Object instance();

    /** Has the relay of the transactional outbox erase its dead letters for this actor. The result lists any problem. */
    CompletableFuture<List<String>> eraseInOutbox();

    /** See {@link dev.casty.runtime.durable.layout.StoredPaths}. */
    String storedPath(String path);

    ReceiverLocator receivers();

    /**
     * Returns the encoded spec that reactivates the actor, or null if the cluster or the application does that.
     *
     * @throws dev.casty.codec.CodecException if a constructor argument can't be encoded
     */
    byte @Nullable [] storedSpec();

    /** Reports that the running handler has failed its own request through a {@code ReplyTo}. */
    void refusedThroughHandle(Throwable cause);

    /** Whether the mailbox has a message. May only be called between two messages. */
    boolean hasMessages();

    /**
     * Runs a task between two messages, in any state, but not while the activation is suspended. Thread-safe.
     *
     * @param isForCaller whether its result exists only in this process, so that the activation has to resume for it
     */
    void runBetweenMessages(boolean isForCaller, Runnable task);

    /** Enqueues a message ahead of those in the mailbox. A restart discards it. */
    void enqueueFirst(InboxItem message);

    /** Puts a barrier at the end of the mailbox. */
    void enqueueLast(Barrier barrier);

    /** Stops or resumes taking messages. */
    void setThrottled(boolean on);

    /** Schedules a call of {@link ActorEffects#wake} in the actor's turn. */
    void wake();

    /** Passivates the actor now instead of after its idle time, if it has no work. */
    void passivateIfIdle();

    /** Returns a task that reactivates the actor from any thread, without keeping it in memory meanwhile. */
    Runnable reactivation();

    /** Writes the bookkeeping outside of a handler, and releases the effects when that is durable. */
    void commit(List<DeferredEffect> then);

    /** Returns the message, wrapped in an {@code ObservedMessage} if there are message listeners. */
    Object observe(MessageInfo.Kind kind, Object message);
}
