package dev.casty.runtime.operations;

import dev.casty.inspect.EffectReport;
import dev.casty.inspect.Phase;
import dev.casty.inspect.RepairAction;
import dev.casty.journal.Entry;
import dev.casty.journal.Stored;
import dev.casty.runtime.cell.ActorTree;
import dev.casty.runtime.cell.Cell;
import dev.casty.runtime.cell.CellRepairs;
import dev.casty.runtime.cell.Environment;
import dev.casty.runtime.durable.effects.repair.ActorClasses;
import dev.casty.runtime.durable.effects.repair.ActorRepair;
import dev.casty.runtime.durable.effects.repair.ActorRepair.Outcome;
import dev.casty.runtime.durable.effects.repair.ChangedActors;
import dev.casty.runtime.durable.effects.repair.EffectListing;
import dev.casty.runtime.durable.effects.repair.PartRepairs;
import dev.casty.runtime.durable.effects.repair.StoredRetryRepairs;
import dev.casty.runtime.durable.format.StateEncoder;
import dev.casty.runtime.durable.inspection.ReadWindow;
import dev.casty.runtime.durable.inspection.StoredState;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lists and repairs the effects of one actor: on its thread if it is in memory, and otherwise in its stored state, without
 * activating it. Thread-safe.
 */
record ActorAccess(
        String node,
        Environment environment,
        ActorTree tree,
        NodeStates states,
        ActorClasses classes,
        AsyncSteps steps) {
    private static final long TURN_MILLIS = 250;
    static final long JOURNAL_MILLIS = 2_000;
    private static final long SCAN_MILLIS = 30_000;

    /** An actor's effects, and whether they may change without a notice to {@link ChangedActors}. */
    record Listed(List<EffectReport> effects, boolean isVolatile) {}

    ChangedActors changes() {
        return environment.effects().changedActors();
    }

    /** Returns an actor's cell, or null if it is not in memory. */
    @Nullable
    Cell cell(String path) {
        var cell = path.contains("/") ? tree.find(path) : null;
        return cell != null && CellRepairs.isActive(cell) ? cell : null;
    }

    CompletableFuture<Stored> read(String path) {
        return steps.within(JOURNAL_MILLIS, "the journal", states.read(path));
    }

    /** Limits a scan's wait for the journal. The limit is generous, because a failure wastes all of the work so far. */
    <T> CompletableFuture<T> inScan(CompletableFuture<T> operation) {
        return steps.within(SCAN_MILLIS, "the journal", operation);
    }

    /** Reads a state as one of many. */
    CompletableFuture<Stored> read(String path, ReadWindow window) {
        return read(path).thenApply(stored -> {
            window.record(stored.entries());
            return stored;
        });
    }

    CompletableFuture<Listed> list(String path, boolean includesScheduled, WindowedReads reads) {
        var cell = cell(path);
        Supplier<CompletableFuture<Listed>> fromStorage = () -> reads.run(window -> read(path, window)
                .thenApply(stored -> new Listed(listStored(path, stored.entries(), includesScheduled), cell != null)));
        if (cell == null) {
            return fromStorage.get();
        }
        return steps.within(
                        TURN_MILLIS,
                        "the actor",
                        CellRepairs.list(cell, new EffectListing(path, node, classes, includesScheduled)))
                .exceptionally(busy -> Optional.empty())
                .thenCompose(found -> found.map(ActorAccess::ofRunning)
                        .map(CompletableFuture::completedFuture)
                        .orElseGet(fromStorage));
    }

    private static Listed ofRunning(List<EffectReport> effects) {
        return new Listed(effects, effects.stream().anyMatch(each -> each.status() != EffectReport.Status.DEAD_LETTER));
    }

    List<EffectReport> listStored(String path, List<Entry> entries, boolean includesScheduled) {
        return new EffectListing(path, node, classes, includesScheduled)
                .ofStored(
                        entries,
                        changes().whyStranded(path),
                        environment.clock().wallMillis());
    }

    /** Makes one attempt at a repair, unless its turn comes after a deadline. The future doesn't fail. */
    CompletableFuture<Outcome> repair(ActorRepair repair, WindowedReads reads, long deadlineNanos) {
        var cell = cell(repair.path());
        var attempt = cell != null
                ? CellRepairs.repair(cell, repair)
                : reads.run(window -> steps.nanoTime() - deadlineNanos < 0
                        ? repairStored(repair, window)
                        : CompletableFuture.completedFuture(Outcome.unfinished("its journal is slow")));
        return steps.within(JOURNAL_MILLIS, "the actor or its journal", attempt).handle((outcome, failure) -> {
            changes().add(repair.path());
            return failure == null ? outcome : Outcome.unfinished(AsyncSteps.reason(failure));
        });
    }

    private CompletableFuture<Outcome> repairStored(ActorRepair repair, ReadWindow window) {
        var path = repair.path();
        var locks = environment.effects().stateLocks();
        if (!locks.tryLock(path)) {
            return CompletableFuture.completedFuture(Outcome.unfinished("another repair is in progress"));
        } else if (mayBeInMemory(path)) {
            locks.unlock(path);
            return CompletableFuture.completedFuture(Outcome.unfinished("it or an ancestor is starting or stopping"));
        }
        var outcome = new CompletableFuture<Outcome>();
        // The lock is held until the journal has answered, even if the caller has stopped waiting.
        return states.append(path, entries -> {
                    window.record(entries);
                    return change(repair, entries, outcome);
                })
                .whenCompleteAsync(
                        (_, failure) -> {
                            changes().add(path);
                            locks.unlock(path);
                        },
                        environment.callbacks())
                .thenCompose(_ -> outcome);
    }

    /** An ancestor that is starting may hide a predecessor whose children are still running. */
    private boolean mayBeInMemory(String path) {
        for (int end = path.lastIndexOf('/'); end > path.indexOf('/'); end = path.lastIndexOf('/', end - 1)) {
            var ancestor = cell(path.substring(0, end));
            if (ancestor != null && ancestor.phase() != Phase.RUNNING) {
                return true;
            }
        }
        return cell(path) != null;
    }

    private byte[] change(ActorRepair repair, List<Entry> entries, CompletableFuture<Outcome> result) {
        var state = StoredState.of(entries);
        var parts = state.parts().decodeAll();
        var repairs = new PartRepairs(
                parts,
                new StoredRetryRepairs(parts),
                environment.eventBus(),
                environment.clock().wallMillis());
        var outcome = entries.isEmpty() ? new Outcome(0, "") : repairs.apply(repair);
        result.complete(outcome);
        if (outcome.repaired() == 0) {
            return new byte[0];
        }
        boolean canRun = classes.problem(state.type()).isEmpty()
                && changes().whyStranded(repair.path()).isEmpty();
        environment.effects().repaired(repair.path());
        return repairs.toEntry(
                new StateEncoder(environment.surroundings(repair.path())),
                canRun || repair.action() == RepairAction.RETRY);
    }
}
