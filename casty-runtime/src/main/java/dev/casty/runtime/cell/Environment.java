package dev.casty.runtime.cell;

import dev.casty.ActorSystem;
import dev.casty.codec.Surroundings;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.actor.host.MarkedFeature;
import dev.casty.runtime.actor.host.Watcher;
import dev.casty.runtime.actor.mailbox.Envelope;
import dev.casty.runtime.actor.send.SenderSystem;
import dev.casty.runtime.cell.budget.MemoryBudget;
import dev.casty.runtime.cell.spawn.SpawnRules;
import dev.casty.runtime.durable.effects.context.ReceiverLocator;
import dev.casty.runtime.durable.effects.context.SystemEffects;
import dev.casty.runtime.durable.effects.limit.Limits;
import dev.casty.runtime.durable.transaction.Holds;
import dev.casty.runtime.storage.readmodel.LogStore;
import dev.casty.runtime.storage.readmodel.StoredCopies;
import dev.casty.runtime.storage.request.RequestStore;
import dev.casty.spi.ActorType;
import dev.casty.spi.Target;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The services and callbacks that an actor system provides to its cells. */
public interface Environment extends SenderSystem, SpawnRules.Resources {
    /** Returns the system as the application sees it. */
    ActorSystem system();

    /** Returns a thread-safe source of randomness, for example for jitter. */
    RandomGenerator random();

    /**
     * Whether the actor with this name may run only while the {@link #journal} confirms that this system owns it, even
     * if it has no state.
     */
    default boolean isOwned(String name) {
        return false;
    }

    /** Announces that an entry with a wake time, in epoch milliseconds, is being written. Thread-safe. */
    default void wakeAt(long wakeMillis, OpenJournal journal) {}

    /** Returns what the deliveries and reminders of all actors share. Used by durable actors only. */
    SystemEffects effects();

    default ReceiverLocator receivers() {
        throw new UnsupportedOperationException("this environment does not support deliveries");
    }

    /** Returns the event log, or null if the journal has none. */
    default @Nullable LogStore logStore() {
        return null;
    }

    /** Returns what an erasure has to reach outside the states, or null if there is nothing. */
    default @Nullable StoredCopies storedCopies() {
        return null;
    }

    /** Returns the table of requests, or null if the journal has none. */
    default @Nullable RequestStore requestStore() {
        return null;
    }

    /** Has the relay of the transactional outbox erase its dead letters for an actor. The result lists any problem. */
    default CompletableFuture<List<String>> eraseInOutbox(String receiver) {
        return CompletableFuture.completedFuture(List.of());
    }

    /**
     * Reactivates the receiver of a delivery, if it is not running. Any thread.
     *
     * @param names the names on its path
     * @param storedSpec the encoded spec of its top-level ancestor, if the sender has one
     * @param done called once, on any thread
     */
    default void reactivate(List<String> names, ActorType<?, ?> type, byte @Nullable [] storedSpec, Runnable done) {
        done.run();
    }

    /** Called when a due actor is not found below its running ancestor. Any thread. */
    default void wakeMissing(Cell ancestor, List<String> descendantNames) {}

    /** Reactivates the actor of a local path, as if the journal had reported it as due. Any thread. */
    default void wake(String path) {}

    /** Called by a clustered cell without an instance when it has finished its bookkeeping. */
    default void release(Cell cell) {}

    /** Called by a cell that is about to replace its state by a tombstone. */
    default void leavesTombstone(Cell cell) {}

    /** Called by a cell that has published a wait for an actor that may be on another node. */
    default void mayWaitForOtherNode() {}

    /** Called for each entry that earlier releases would refuse. */
    default void uses(MarkedFeature feature) {}

    /** Enqueues a notice or a reply behind the earlier messages that have reached this node. Thread-safe. */
    default void enqueueInOrder(Cell receiver, Envelope element, boolean isReply) {
        receiver.enqueue(element);
    }

    /** Whether another running process that may take actors over could have Preview 5 or an earlier version. */
    default boolean hasLegacyPeers() {
        return false;
    }

    /**
     * Reactivates the passivated top-level actor of a path. The callback receives the cell that has the name, or null
     * if there is none, either now or soon on another thread.
     */
    default void reactivateTopLevel(String path, Consumer<@Nullable Cell> result) {
        result.accept(null);
    }

    /** Returns the context for encoding and decoding the state at this path, which resolves the refs in it. */
    Surroundings surroundings(String path);

    /** See {@link dev.casty.runtime.durable.layout.StoredPaths}. */
    default String storedPath(String path) {
        return path;
    }

    /** See {@link dev.casty.runtime.actor.host.SystemHost#spawnStored}. Does nothing without a cluster. */
    default void spawnClustered(String path, byte[] storedSpec) {}

    /** Returns a number for a generated name that is unique within the system. */
    long nextNumber();

    /** Returns the top-level actor with this name, or null if there is none. Thread-safe. */
    default @Nullable Cell topLevel(String name) {
        return null;
    }

    /** Returns the target of an actor's own ref. */
    default Target targetOf(Cell cell) {
        return cell;
    }

    /** Called by a passivated cell before it can be reactivated. From then on, only its refs may retain it. */
    default void passivated(Cell cell) {}

    /** Called before a passivated cell is reactivated. Returns false if the system's shutdown forbids that. */
    default boolean beforeReactivation(Cell cell) {
        return true;
    }

    /** Called by a top-level cell when it has stopped. */
    void stopped(Cell cell);

    /** Called by a cell whose state now has another owner. */
    void stateLost(Cell cell);

    /** Whether this system activates keyed actors itself. In a cluster, the node does. */
    default boolean activatesKeys() {
        return false;
    }

    /** Returns the keyed actor with this name, creating it from the name if it is not in memory. Thread-safe. */
    default Cell activate(String name, ActorType<?, ?> type) {
        throw new IllegalStateException("this system doesn't activate keyed actors");
    }

    /** Returns the memory budget. Used by durable actors only. */
    default MemoryBudget memoryBudget() {
        throw new UnsupportedOperationException("this environment has no memory budget");
    }

    default Limits limits() {
        throw new UnsupportedOperationException("this environment does not support @Limit");
    }

    /** Returns the holds that transactions have on this system's actors. */
    default Holds holds() {
        throw new UnsupportedOperationException("this environment does not support transactions");
    }

    /** Needed only if processes take turns at the journal. */
    default Revalidation revalidation() {
        throw new IllegalStateException("this system has its journal to itself");
    }

    /** Runs a task once these actors and their descendants have handled the messages that they have now. */
    default void drain(Collection<Cell> actors, Runnable done) {
        done.run();
    }

    /** Runs a task that notifies a watcher, once that can't overtake this system's messages to it. */
    default void afterMessagesTo(Watcher watcher, Runnable notice) {
        notice.run();
    }
}
