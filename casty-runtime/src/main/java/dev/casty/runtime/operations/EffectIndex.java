package dev.casty.runtime.operations;

import dev.casty.codec.CodecException;
import dev.casty.inspect.EffectReport;
import dev.casty.journal.Stored;
import dev.casty.runtime.cell.CellRepairs;
import dev.casty.runtime.operations.NodeStates.Ownership;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The unfinished effects and dead letters of the actors that one node owns, in memory. Reminders that merely wait for
 * their time are left out, so its size depends on the number of problems and not on the number of actors.
 *
 * <p>The index is derived from the states and is never stored, so it can't disagree with a backup, an offline tool or an
 * earlier version. It does nothing until it is refreshed. A refresh <i>scans</i> the shards that
 * the node has acquired since the last one, and <i>updates</i> the entries of the actors that have changed. Only
 * updates write to the index, and they run one at a time. Thread-safe.
 */
final class EffectIndex {
    private static final int MAX_EFFECTS = 250_000;
    private static final int CONCURRENT_READS = 256;

    private static final long SCAN_TIMEOUT_MILLIS = 30_000;

    private final ActorAccess actors;
    private final AsyncSteps steps;
    private final ConcurrentNavigableMap<String, List<EffectReport>> byActor = new ConcurrentSkipListMap<>();
    private final AtomicInteger size = new AtomicInteger();
    private final SerialTask scans;
    private final SerialTask updates;
    /** The shards whose states have been scanned. */
    private volatile Map<String, Object> scanned = Map.of();
    /** The shards of the last update. */
    private volatile Map<String, Object> updated = Map.of();

    private volatile boolean isTruncated;
    private volatile String unreadable = "";

    EffectIndex(ActorAccess actors) {
        this.actors = actors;
        steps = actors.steps();
        scans = new SerialTask(steps, () -> actors.states().ownership().thenCompose(this::scan));
        updates = new SerialTask(steps, this::update);
    }

    /** Returns the effects of each actor in order, starting at a path. */
    Collection<List<EffectReport>> from(String path) {
        return byActor.tailMap(path).values();
    }

    /** Returns the reasons why even a refreshed index is incomplete. */
    List<String> gaps() {
        var truncated = "it has more than " + MAX_EFFECTS + " effects, and lists the rest when half of these are gone";
        return Stream.of(unreadable, isTruncated ? truncated : "")
                .filter(each -> !each.isEmpty())
                .toList();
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
        if (actors.changes().takeOverflow() || isTruncated && size.get() <= MAX_EFFECTS / 2) {
            isTruncated = false;
            scanned = Map.of();
        }
        var acquired = owned.since(scanned);
        if (acquired.tokens().isEmpty()) {
            return CompletableFuture.completedFuture(true);
        }
        byActor.keySet().stream().filter(acquired::includes).forEach(actors.changes()::add);
        var cursor = new AtomicReference<>("");
        return steps.repeat(0, () -> scanPage(cursor, acquired)).whenComplete((any, failure) -> {
            if (failure == null) {
                scanned = owned.tokens();
            }
        });
    }

    private CompletableFuture<Boolean> scanPage(AtomicReference<String> cursor, Ownership acquired) {
        var from = Objects.requireNonNull(cursor.get());
        return steps.paced(() -> steps.within(
                        SCAN_TIMEOUT_MILLIS, "the journal", actors.states().paths(from)))
                .thenCompose(page -> {
                    cursor.set(page.next());
                    var paths = page.keys().stream().filter(acquired::includes).toList();
                    return steps.inBatches(paths, CONCURRENT_READS, this::scanBatch)
                            .thenCompose(any -> updates.request())
                            .thenApply(any -> !page.isLast());
                });
    }

    private CompletableFuture<?> scanBatch(List<String> paths) {
        var reads = AsyncSteps.forAll(
                paths, path -> actors.states().read(path).handle((stored, failure) -> Optional.ofNullable(stored)));
        return steps.within(SCAN_TIMEOUT_MILLIS, "the journal", reads).thenAccept(states -> {
            for (int at = 0; at < paths.size(); at++) {
                var path = paths.get(at);
                if (states.get(at).map(stored -> mayHaveEffects(path, stored)).orElse(true)) {
                    actors.changes().add(path);
                }
            }
        });
    }

    private boolean mayHaveEffects(String path, Stored stored) {
        try {
            return !actors.listStored(path, stored, false).isEmpty();
        } catch (CodecException e) {
            return true; // the update reports it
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
            byActor.keySet().stream().filter(path -> !owned.includes(path)).forEach(path -> put(path, List.of()));
        }
        updated = owned.tokens();
        var problem = new AtomicReference<>("");
        var paths = changed.stream().filter(owned::includes).toList();
        return steps.inBatches(
                        paths, CONCURRENT_READS, batch -> AsyncSteps.forAll(batch, path -> update(path, problem::set)))
                .whenComplete((any, failure) -> unreadable = Objects.requireNonNull(problem.get()));
    }

    private CompletableFuture<Boolean> update(String path, Consumer<String> problem) {
        return actors.list(path, false).handle((listed, failure) -> {
            if (failure == null) {
                put(path, EffectPosition.sorted(listed.effects()));
            } else {
                problem.accept("the state of " + path + " can't be read: " + AsyncSteps.reason(failure));
            }
            if (failure != null || listed.isVolatile()) {
                actors.changes().add(path);
            }
            return true;
        });
    }

    private synchronized void put(String path, List<EffectReport> effects) {
        int others = size.get() - byActor.getOrDefault(path, List.of()).size();
        int kept = Math.min(effects.size(), MAX_EFFECTS - others);
        if (kept < effects.size()) {
            isTruncated = true;
        }
        size.set(others + kept);
        if (kept == 0) {
            byActor.remove(path);
        } else {
            byActor.put(path, List.copyOf(effects.subList(0, kept)));
        }
    }
}
