package dev.casty.runtime.host;

import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.ReplyTo;
import dev.casty.SystemEvent;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.system.HostedLocalSystem;
import dev.casty.runtime.telemetry.Listeners;
import dev.casty.spi.ActorType;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The actors of this machine, as their {@link Host} sees them. Any thread. */
public interface HostedSystem extends ActorSystem {
    /** Starts this machine's part of a larger system. */
    static HostedSystem start(SystemConfig config, Seams seams, Host host) {
        return HostedLocalSystem.start(config, seams, host);
    }

    // ---- actors

    /** The actor at a path of this machine: the one that exists, or a new one. */
    HostedActor spawn(String path, ActorSpec<?> spec);

    /**
     * As {@link #spawn}, from a stored spec and not at the application's request. If the actor has been deleted, it gets
     * no instance until a new message arrives; it completes its deliveries and is then {@linkplain Host#release released}.
     */
    HostedActor reactivate(String path, ActorSpec<?> spec);

    /** Whether an actor is due but has recently turned out not to be spawned by its parent. */
    boolean isWakeUpPostponed(String path);

    /** Whoever has a path when something is sent, if he is of this class. */
    HostedPath byPath(String path, ActorType<?, ?> type);

    /** An asker who waits no more. */
    ReplyTo<Object> nobody();

    /** Refuses a name that would not stand in a path. */
    void checkName(String name);

    /** Refuses a durable actor that would have no place for its state at this path. */
    void checkSpec(String path, ActorSpec<?> spec);

    /** Stops all actors, once they have handled what was sent to them before; for that they have so long. What else there is remains until {@link #close}. */
    void stopActors(long handlingNanos);

    /** The journal of this machine, if it has one. */
    @Nullable
    OpenJournal ownJournal();

    /**
     * What has actors of a journal woken that want to be. It does nothing before it begins.
     *
     * @param wake wakes what a key stands for
     */
    Waker waker(OpenJournal journal, Consumer<String> wake);

    /** The same of the journal of this machine, which wakes its own actors by itself, and for others calls {@link Host#wake}; null if there is none. */
    @Nullable
    Waker ownWaker();

    // ---- what the host's targets send: as from any actor, once the sender's changes are safe

    /** Sends a message. */
    void tell(Participant to, Object message);

    /** Asks and waits; a time-out of null is the system's. */
    @Nullable
    Object ask(Participant asked, Object message, @Nullable Duration timeout);

    /** Asks and doesn't wait; a time-out of null is the system's. */
    <T extends @Nullable Object> CompletableFuture<T> askAsync(
            Participant asked, Object message, @Nullable Duration timeout);

    /** Lets something happen; of a durable actor's handler, once what it has changed is safe. */
    void whenSafe(Effect effect);

    // ---- what has arrived

    /** An ask that has arrived: what is to be delivered to {@code asked}. */
    PendingAsk arrivedAsk(Object message, Participant asked, DistantAsker asker);

    /** As {@link #arrivedAsk}, of a message that its sender delivers until it is handled. */
    PendingAsk arrivedDelivery(Object message, Participant asked, DistantAsker sender, DeliveryNumber number);

    /**
     * Runs what delivers many messages at once. Whom they wake is woken behind the last of them, so the deliveries must not wait for
     * anything that is still to come.
     */
    void deliverTogether(Runnable deliveries);

    // ---- time, threads, news

    /** What time it is, for differences alone. */
    long nanoTime();

    /** What time people would say it is, in milliseconds since 1970: to tell what was later, never to wait. It may jump. */
    long wallMillis();

    /** Lets the current thread wait until {@link #unpark}, an interrupt, or the time is over. It may also return for no reason. */
    void park(long nanos);

    /** Ends the wait of a thread in {@link #park}, or its next one. */
    void unpark(Thread thread);

    /** Who is told what happens. */
    Listeners listeners();

    /** Tells the log and the subscribers what has happened. */
    void publish(SystemEvent event);
}
