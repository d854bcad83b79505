package dev.casty.runtime.cell;

import dev.casty.ActorSystem;
import dev.casty.codec.Surroundings;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.actor.ask.LoadShedder;
import dev.casty.runtime.actor.ask.PendingRequests;
import dev.casty.runtime.actor.ask.Permits;
import dev.casty.runtime.actor.behavior.StalledStops;
import dev.casty.runtime.actor.durability.Durability;
import dev.casty.runtime.actor.host.ActorHost;
import dev.casty.runtime.actor.send.SenderSystem;
import dev.casty.runtime.actor.subscription.EventCursor;
import dev.casty.runtime.actor.subscription.StuckEvents;
import dev.casty.runtime.actor.turn.Receiver;
import dev.casty.runtime.actor.turn.RequestOutcome;
import dev.casty.runtime.cell.budget.MemoryBudget;
import dev.casty.runtime.cell.spawn.SpawnRules;
import dev.casty.runtime.durable.OnceAsks;
import dev.casty.runtime.durable.effects.context.ReceiverLocator;
import dev.casty.runtime.durable.effects.context.SystemEffects;
import dev.casty.runtime.durable.fields.StateAudits;
import dev.casty.runtime.durable.transaction.Holds;
import dev.casty.runtime.storage.readmodel.LogStore;
import dev.casty.runtime.storage.readmodel.StoredCopies;
import dev.casty.runtime.storage.request.RequestStore;
import dev.casty.spi.ActorType;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.Target;
import dev.casty.stream.EventPosition;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The services and callbacks that an actor system provides to its cells. */
public interface Environment extends SenderSystem, SpawnRules.Resources {
    /** Returns the system as the application sees it. */
    ActorSystem system();

    /** Returns the cluster node, or {@link ActorHost#NONE}. */
    ActorHost host();

    /** Returns a thread-safe source of randomness, for example for jitter. */
    RandomGenerator random();

    /** Announces that an entry with a wake time, in epoch milliseconds, is being written. Thread-safe. */
    void wakeAt(long wakeMillis, OpenJournal journal);

    /** Returns what the deliveries and reminders of all actors share. Used by durable actors only. */
    SystemEffects effects();

    @Override
    default PendingRequests pendingRequests() {
        return effects().pendingRequests;
    }

    ReceiverLocator receivers();

    /** Opens a position in an actor's events. {@code wake} is called on any thread, and must only schedule a task. */
    EventCursor eventCursor(GeneratedRef emitter, EventPosition after, Runnable wake);

    StuckEvents stuckEvents();

    StalledStops stalledStops();

    /** Returns the event log, or null if the journal has none. */
    @Nullable
    LogStore logStore();

    /** Returns what an erasure has to reach outside the states, or null if there is nothing. */
    @Nullable
    StoredCopies storedCopies();

    /** Returns the table of requests, or null if the journal has none. */
    @Nullable
    RequestStore requestStore();

    /** Has the relay of the transactional outbox erase its dead letters for an actor. The result lists any problem. */
    CompletableFuture<List<String>> eraseInOutbox(String receiver);

    /**
     * Reactivates the receiver of a delivery, if it is not running. Any thread.
     *
     * @param names the names on its path
     * @param storedSpec the encoded spec of its top-level ancestor, if the sender has one
     * @param done called once, on any thread
     */
    void reactivate(List<String> names, ActorType<?, ?> type, byte @Nullable [] storedSpec, Runnable done);

    /** Called when a due actor is not found below its running ancestor. Any thread. */
    void wakeMissing(Cell ancestor, List<String> descendantNames);

    /** Reactivates the actor of a local path, as if the journal had reported it as due. Any thread. */
    void wake(String path);

    /**
     * Reactivates the passivated top-level actor of a path. The callback receives the cell that has the name, or null
     * if there is none, either now or soon on another thread.
     */
    void reactivateTopLevel(String path, Consumer<@Nullable Cell> result);

    /** Returns the context for encoding and decoding the state at this path, which resolves the refs in it. */
    Surroundings surroundings(String path);

    /** See {@link dev.casty.runtime.durable.layout.StoredPaths}. */
    String storedPath(String path);

    /** Returns a number for a generated name that is unique within the system. */
    long nextNumber();

    /** Returns the top-level actor with this name, or null if there is none. Thread-safe. */
    @Nullable
    Cell topLevel(String name);

    /** Returns the target of an actor's own ref. */
    Target targetOf(Cell cell);

    /** Called by a passivated cell before it can be reactivated. From then on, only its refs may retain it. */
    void passivated(Cell cell);

    /** Called before a passivated cell is reactivated. Returns false if the system's shutdown forbids that. */
    boolean beforeReactivation(Cell cell);

    /** Called by a top-level cell when it has stopped. */
    void stopped(Cell cell);

    /** Whether this system activates keyed actors itself. In a cluster, the node does. */
    boolean activatesKeys();

    /** Returns the keyed actor with this name, creating it from the name if it is not in memory. Thread-safe. */
    Cell activate(String name, ActorType<?, ?> type);

    /** Returns the memory budget. Used by durable actors only. */
    MemoryBudget memoryBudget();

    default LoadShedder shedder() {
        return effects().shedder;
    }

    Permits limits();

    /** Returns the durable half for a new activation of a cell, or null if the actor needs no journal. */
    @Nullable
    Durability durabilityFor(Cell cell);

    /**
     * Remembers in memory a {@code once} request of a repeatable handler. Returns how many milliseconds ago an earlier attempt made it, or 0.
     *
     * @param receiver null for a transaction
     */
    default long ageOfRequest(Receiver sender, @Nullable String receiver, String id, Supplier<RequestOutcome> outcome) {
        var key = List.of(
                sender.path(),
                OnceAsks.scopeOf(sender.input()),
                Objects.requireNonNullElse(receiver, OnceAsks.TRANSACTION),
                id);
        return effects().requestAges().of(key, outcome, clock().wallMillis());
    }

    /** Returns the holds that transactions have on this system's actors. */
    Holds holds();

    StateAudits stateAudits();

    /** Runs a task once these actors and their descendants have handled the messages that they have now. */
    void drain(Collection<Cell> actors, Runnable done);
}
