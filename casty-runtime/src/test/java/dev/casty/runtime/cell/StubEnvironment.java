package dev.casty.runtime.cell;

import dev.casty.journal.OpenJournal;
import dev.casty.runtime.actor.behavior.StalledStops;
import dev.casty.runtime.actor.durability.Durability;
import dev.casty.runtime.actor.host.ActorHost;
import dev.casty.runtime.actor.subscription.EventCursor;
import dev.casty.runtime.actor.subscription.StuckEvents;
import dev.casty.runtime.cell.budget.MemoryBudget;
import dev.casty.runtime.durable.effects.context.ReceiverLocator;
import dev.casty.runtime.durable.effects.limit.Limits;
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
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The environment of a cell that is neither durable nor keyed, and has no system around it. */
abstract class StubEnvironment implements Environment {
    @Override
    public ActorHost host() {
        return ActorHost.NONE;
    }

    @Override
    public void wakeAt(long wakeMillis, OpenJournal journal) {}

    @Override
    public ReceiverLocator receivers() {
        throw new UnsupportedOperationException("this environment does not support deliveries");
    }

    @Override
    public @Nullable LogStore logStore() {
        return null;
    }

    @Override
    public @Nullable StoredCopies storedCopies() {
        return null;
    }

    @Override
    public @Nullable RequestStore requestStore() {
        return null;
    }

    @Override
    public CompletableFuture<List<String>> eraseInOutbox(String receiver) {
        return CompletableFuture.completedFuture(List.of());
    }

    @Override
    public void reactivate(List<String> names, ActorType<?, ?> type, byte @Nullable [] storedSpec, Runnable done) {
        done.run();
    }

    @Override
    public void wakeMissing(Cell ancestor, List<String> descendantNames) {}

    @Override
    public void wake(String path) {}

    @Override
    public void reactivateTopLevel(String path, Consumer<@Nullable Cell> result) {
        result.accept(null);
    }

    @Override
    public String storedPath(String path) {
        return path;
    }

    @Override
    public @Nullable Cell topLevel(String name) {
        return null;
    }

    @Override
    public Target targetOf(Cell cell) {
        return cell;
    }

    @Override
    public void passivated(Cell cell) {}

    @Override
    public boolean beforeReactivation(Cell cell) {
        return true;
    }

    @Override
    public boolean activatesKeys() {
        return false;
    }

    @Override
    public Cell activate(String name, ActorType<?, ?> type) {
        throw new IllegalStateException("this system doesn't activate keyed actors");
    }

    @Override
    public MemoryBudget memoryBudget() {
        throw new UnsupportedOperationException("this environment has no memory budget");
    }

    @Override
    public Limits limits() {
        throw new UnsupportedOperationException("this environment does not support @Limit");
    }

    @Override
    public StateAudits stateAudits() {
        return new StateAudits(eventBus().hazards(), false);
    }

    @Override
    public Holds holds() {
        throw new UnsupportedOperationException("this environment does not support transactions");
    }

    @Override
    public void drain(Collection<Cell> actors, Runnable done) {
        done.run();
    }

    @Override
    public @Nullable Durability durabilityFor(Cell cell) {
        return null;
    }

    @Override
    public EventCursor eventCursor(GeneratedRef emitter, EventPosition after, Runnable wake) {
        throw new UnsupportedOperationException("this environment does not support subscriptions");
    }

    @Override
    public StalledStops stalledStops() {
        throw new UnsupportedOperationException("this environment does not support keyed actors");
    }

    @Override
    public StuckEvents stuckEvents() {
        throw new UnsupportedOperationException("this environment does not support subscriptions");
    }
}
