package dev.casty.runtime.actor.host;

import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.LimitOverride;
import dev.casty.ReplyTo;
import dev.casty.SystemEvent;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.actor.delivery.DeliveryPosition;
import dev.casty.runtime.actor.delivery.RequestTag;
import dev.casty.runtime.actor.origin.OriginMark;
import dev.casty.runtime.actor.telemetry.SystemListeners;
import dev.casty.runtime.durable.effects.wakeup.WakeUpPoller;
import dev.casty.runtime.system.HostedLocalSystem;
import dev.casty.schedule.Cron;
import dev.casty.spi.ActorType;
import dev.casty.spi.EventSource;
import dev.casty.spi.PoolSystem;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The local actor system inside a cluster node, with the extra operations that the node ({@link SystemHost}) needs.
 * Thread-safe.
 */
public interface HostedSystem extends ActorSystem, EventSource, PoolSystem, HealthChecks {
    /** Starts the local system of a node. */
    static HostedSystem start(SystemConfig config, Platform platform, SystemHost host) {
        return new HostedLocalSystem(config, platform, host);
    }

    // ---- actors

    /** Returns the local actor at this path, spawning it if it doesn't exist. */
    HostedActor spawn(String path, ActorSpec<?> spec);

    /**
     * As {@link #spawn}, from a stored spec and not at the application's request. If the actor has been deleted, it
     * gets no instance until a new message arrives; it completes its deliveries and is then
     * {@linkplain SystemHost#release released}.
     */
    HostedActor reactivate(String path, ActorSpec<?> spec);

    /**
     * As {@link #reactivate}, for a keyed actor that a transaction's query may be about to hold. If it has no state, its hooks
     * don't run for that hold.
     */
    HostedActor activateOnDemand(String path, ActorSpec<?> spec);

    /** As {@link #reactivate}, for an actor whose spec is unknown. It gets no instance, and a spawn replaces it. */
    HostedActor addPlaceholder(String path, ActorType<?, ?> type);

    /**
     * Decodes a spec that a single process has stored for the actor with this path.
     *
     * @throws dev.casty.codec.CodecException if this program can't create the actor
     */
    ActorSpec<?> readSpec(String path, byte[] storedSpec);

    /** Whether an actor is due but has recently turned out not to be spawned by its parent. */
    boolean isWakeUpPostponed(String path);

    /** Reports that an actor is due but can't be created, for example because its class is missing. */
    void wakeUpRefused(String path, String reason);

    /** Sets the source of the other nodes' releases, which sagas consult before each step. */
    void setOtherReleases(Supplier<List<OtherRelease>> source);

    /** Returns a handle that sends each message to the actor that has the path at that time, if it is of this type. */
    HostedPath byPath(String path, ActorType<?, ?> type);

    /** Returns a stand-in for a caller that no longer waits. Replies to it become dead letters. */
    ReplyTo<Object> deadLetterReplyTo();

    /** Throws if the name is not valid as a path segment. */
    void checkName(String name);

    /** Throws if the spec can't be spawned at this path, for example because a durable actor would have no journal. */
    void checkSpec(String path, ActorSpec<?> spec);

    /**
     * Gives the actors up to this long to drain their mailboxes, then stops them. Handlers are interrupted
     * after the {@linkplain SystemConfig#shutdownTimeout shutdown timeout}, but not before that time has run out. All
     * other resources remain until {@link #close}.
     */
    void stopActors(long drainNanos);

    /** Whether {@link #stopActors} has begun, so that no actor may start. */
    boolean isStopping();

    /** Returns this node's own journal, if it has one. */
    @Nullable
    OpenJournal ownJournal();

    /**
     * Creates a poller for a journal's due actors. It does nothing until it is started.
     *
     * @param wake wakes the actor for a key
     */
    WakeUpPoller newWakeUpPoller(OpenJournal journal, Consumer<String> wake);

    /**
     * Returns the poller of this node's own journal, or null if there is none. It wakes local actors itself, and calls
     * {@link SystemHost#wake} for all other keys.
     */
    @Nullable
    WakeUpPoller ownWakeUpPoller();

    /** Starts the backfill of views and the retention of the event log. Call it when the node has joined. */
    void startReadModels();

    /** Replaces the numbers of a limit from now on. */
    void overrideLimit(LimitOverride override);

    /** Replaces the size of a pool from now on. */
    void overridePoolSize(String name, int size);

    /** Starts the selected schedules once background work may run, and returns the names of all. */
    List<String> startSchedules(Predicate<String> selected);

    /** Makes the actor of each started schedule check now. */
    void checkSchedules();

    /** Replaces the times of a schedule from now on. */
    void overrideSchedule(String name, Cron cron);

    /** Replaces the memory budget from now on. */
    void overrideMemoryBudget(long bytes);

    // ---- sending for the host's targets; as for any actor, a durable sender's changes are committed first

    void tell(ActorEndpoint to, Object message);

    /** Asks and blocks for the reply. A null timeout selects the system's default. */
    @Nullable
    Object ask(ActorEndpoint asked, Object message, @Nullable Duration timeout);

    /** Asks without blocking. A null timeout selects the system's default. */
    <T extends @Nullable Object> CompletableFuture<T> askAsync(
            ActorEndpoint asked, Object message, @Nullable Duration timeout);

    /** Releases an effect at once or, in a durable actor's handler, when the handler's changes are durable. */
    void whenDurable(DeferredEffect effect);

    // ---- incoming messages

    /** Creates the mailbox element for an ask from another node. The caller delivers it to {@code asked}. */
    PendingAsk receivedAsk(Object message, ActorEndpoint asked, RemoteCaller asker);

    /** Like {@link #receivedAsk}, for one attempt of a reliable delivery. */
    PendingAsk receivedDelivery(Object message, ActorEndpoint asked, RemoteCaller sender, DeliveryPosition number);

    /** Creates the mailbox element for a {@code once} request from another node, or for a call if it has a position. */
    PendingAsk receivedRequest(
            Object message, ActorEndpoint asked, RemoteCaller asker, RequestTag tag, @Nullable DeliveryPosition number);

    /**
     * Runs a batch of deliveries, and defers the wake-ups that they cause until the batch ends. The deliveries must
     * therefore not block on anything that has yet to happen.
     */
    void deliverBatch(Runnable deliveries);

    /** Returns the timeout of an ask that may be shed before its receiver's state is read, or null for any other. */
    @Nullable
    Duration timeoutIfSheddable(PendingAsk ask, ActorType<?, ?> receiver);

    /** Sheds such an ask if it is too late for a load that takes this long, and returns whether it was. It then gets an outcome, and must not be delivered. */
    boolean shedsBeforeLoad(PendingAsk ask, long loadNanos);

    // ---- time, threads and events

    /** Returns the monotonic time, which is meaningful only as a difference. */
    long nanoTime();

    /** Returns the wall-clock time in epoch milliseconds. It may jump, so never use it for waiting. */
    long wallMillis();

    /** Returns the waits of the handlers and hooks that are blocked on another actor. */
    List<MessageWait> messageWaits();

    /** Blocks the current thread until {@link #unpark}, an interrupt or the timeout. May also return spuriously. */
    void park(long nanos);

    /** Ends a thread's current or next {@link #park}. */
    void unpark(Thread thread);

    SystemListeners listeners();

    /** Returns the receiver of the requests that wait for an event, which must not activate the actor. */
    ActorEndpoint eventWatches();

    /** Publishes a dead letter that has only its receiver's network address, and logs it under the receiver's path. */
    void publishAs(String path, SystemEvent.DeadLetter event);

    /** Publishes an event to the log and the subscribers. */
    void publish(SystemEvent event);

    /** Answers a request that another node has sent through its {@link PeerChannel}. */
    CompletableFuture<byte[]> answerAdmin(byte[] request);

    /** Makes a backup include the other nodes. Call it before the node starts. */
    void setBackupPeers(BackupPeers peers);

    /** Answers a request of a node that is taking a backup. The future may complete on the journal's thread. */
    CompletableFuture<byte[]> answerBackup(byte[] request);

    /** Answers a step of a transaction that another node coordinates. */
    CompletableFuture<byte[]> answerTransaction(byte[] request);

    /** Logs a warning, under a rate limit that applies to each source. */
    void warn(Class<?> source, String text);

    /** Returns a message from another node, or its wrapper, with its mark. */
    Object marked(Object content, ActorEndpoint receiver, OriginMark mark);

    /** Returns the content of a message that was read from another version of its class. */
    Object converted(Object content, ActorEndpoint receiver);
}
