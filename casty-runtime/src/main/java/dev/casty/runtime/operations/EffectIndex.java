package dev.casty.runtime.operations;

import dev.casty.codec.CodecException;
import dev.casty.inspect.EffectReport;
import dev.casty.journal.Entry;
import dev.casty.journal.KeyPage;
import dev.casty.journal.Stored;
import dev.casty.runtime.cell.CellRepairs;
import dev.casty.runtime.operations.NodeStates.Ownership;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The unfinished effects and dead letters of the actors that one node owns, in memory. Reminders that merely wait for
 * their time are left out, so its size depends on the number of problems and not on the number of actors.
 *
 * <p>The index is derived from the states and is never stored, so it can't disagree with a backup or an offline tool.
 * It does nothing until it is refreshed. A refresh <i>scans</i> the shards that the node has acquired since the last
 * one, and <i>updates</i> the entries of the actors that have changed. Only updates write to the index, and they run
 * one at a time. Thread-safe.
 */
final class EffectIndex {
    private static final int BATCH_SIZE = 256;

    private final ActorAccess actors;
    private final AsyncSteps steps;
    private final IndexedEffects effects =
            new IndexedEffects(Runtime.getRuntime().maxMemory() / 8);
    private final SerialTask scans;
    private final SerialTask updates;
    /** The shards whose states have been scanned. */
    private volatile Map<String, Object> scanned = Map.of();
    /** The shards of the last update. */
    private volatile Map<String, Object> updated = Map.of();

    /** Whether all shards had been scanned when the last scan ended, and no shard has been acquired since. */
    private volatile boolean isScanned;

    private volatile boolean isUpdateFailing;
    private volatile String unreadable = "";

    EffectIndex(ActorAccess actors) {
        this.actors = actors;
        steps = actors.steps();
        scans = new SerialTask(
                steps,
                () -> actors.states()
                        .ownership()
                        .thenCompose(this::scan)
                        .whenComplete((_, failure) -> isScanned = failure == null));
        updates = new SerialTask(steps, () -> update().whenComplete((_, failure) -> isUpdateFailing = failure != null));
    }

    /** Returns the effects of each actor in order, starting at a path. */
    Collection<List<EffectReport>> from(String path) {
        return effects.from(path);
    }

    /** Returns the reasons why even a refreshed index is incomplete. */
    List<String> gaps() {
        var truncated = "it has more effects than it can index, and lists the rest when half of these are gone";
        return Stream.of(unreadable, effects.isTruncated() ? truncated : "")
                .filter(each -> !each.isEmpty())
                .toList();
    }

    /** Whether the last refresh has found all effects. */
    boolean isComplete() {
        return isScanned && !isUpdateFailing && gaps().isEmpty();
    }

    /** Returns a future that completes when the index reflects all earlier changes in the scanned shards. */
    CompletableFuture<?> includeChanges() {
        actors.tree().visitAll((cell, parent) -> {
            if (CellRepairs.hasUnfinishedEffects(cell)) {
                actors.changes().add(cell.path());
            }
        });
        return updates.request();
    }

    /** Returns a future that completes when all owned shards have been scanned. A refresh begins with this. */
    CompletableFuture<?> includeNewShards() {
        actors.changes().enable();
        return scans.request();
    }

    // ---- scans

    private CompletableFuture<Boolean> scan(Ownership owned) {
        if (actors.changes().takeOverflow() || effects.endTruncation()) {
            scanned = Map.of();
        }
        var acquired = owned.since(scanned);
        if (acquired.tokens().isEmpty()) {
            return CompletableFuture.completedFuture(true);
        }
        isScanned = false;
        effects.paths().filter(acquired::includes).forEach(actors.changes()::add);
        return new PacedScan(steps, cursor -> page(cursor, acquired), this::read, this::visit)
                .run(updates::request)
                .thenApply(_ -> {
                    scanned = owned.tokens();
                    return true;
                });
    }

    private CompletableFuture<KeyPage> page(String cursor, Ownership acquired) {
        return actors.inScan(actors.states().paths(cursor))
                .thenApply(page -> new KeyPage(
                        page.keys().stream().filter(acquired::includes).toList(), page.next()));
    }

    /** The update reports a state that can't be read or decoded. */
    private CompletableFuture<Stored> read(String path) {
        return actors.inScan(actors.states().read(path)).exceptionally(failure -> {
            actors.changes().add(path);
            return new Stored(0, List.of());
        });
    }

    private void visit(String path, List<Entry> entries) {
        try {
            if (!actors.listStored(path, entries, false).isEmpty()) {
                actors.changes().add(path);
            }
        } catch (CodecException _) {
            actors.changes().add(path);
        }
    }

    // ---- updates

    /** Takes the changes first, so that the ownership includes the shards in which they were made. */
    private CompletableFuture<Boolean> update() {
        var changed = actors.changes().takeAll();
        return actors.states().ownership().thenCompose(owned -> update(changed, owned));
    }

    private CompletableFuture<Boolean> update(List<String> changed, Ownership owned) {
        if (!owned.tokens().keySet().containsAll(updated.keySet())) {
            effects.paths().filter(path -> !owned.includes(path)).forEach(path -> effects.put(path, List.of()));
        }
        updated = owned.tokens();
        var problem = new AtomicReference<>("");
        var paths = changed.stream().filter(owned::includes).toList();
        var reads = new WindowedReads(steps);
        return steps.inBatches(
                        paths, BATCH_SIZE, batch -> AsyncSteps.forAll(batch, path -> update(path, reads, problem::set)))
                .whenComplete((_, failure) -> unreadable = Objects.requireNonNull(problem.get()));
    }

    private CompletableFuture<Boolean> update(String path, WindowedReads reads, Consumer<String> problem) {
        return actors.list(path, false, reads).handle((listed, failure) -> {
            if (failure == null) {
                effects.put(path, EffectPosition.sorted(listed.effects()));
            } else {
                problem.accept("the state of " + path + " can't be read: " + AsyncSteps.reason(failure));
            }
            if (failure != null || listed.isVolatile()) {
                actors.changes().add(path);
            }
            return true;
        });
    }
}
