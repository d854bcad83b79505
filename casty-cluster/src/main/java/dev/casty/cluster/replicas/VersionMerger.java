package dev.casty.cluster.replicas;

import dev.casty.SystemEvent;
import dev.casty.cluster.Mergeable;
import dev.casty.cluster.replicas.UncoordinatedStore.Held;
import dev.casty.cluster.replication.ReplicaName;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.versions.Version.Relation;
import dev.casty.cluster.versions.Versioned;
import dev.casty.runtime.host.HostedSystem;
import dev.casty.runtime.host.Reconciliation;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Resolves two concurrent versions of a {@code ONE} actor's state. A {@link Mergeable} actor merges them on its own
 * thread; otherwise the last write wins. Confined to the event loop unless stated otherwise.
 */
final class VersionMerger {
    private final UncoordinatedStore store;
    private final ReplicatedCells cells;
    private final CopyDistribution copies;
    private final Loop loop;
    private final HostedSystem events;
    private final Activator activator;
    /** The version that each actor is merging now. Accessed by any thread. */
    private final Map<String, Versioned> merging = new ConcurrentHashMap<>();

    VersionMerger(
            UncoordinatedStore store,
            ReplicatedCells cells,
            CopyDistribution copies,
            Loop loop,
            HostedSystem events,
            Activator activator) {
        this.store = store;
        this.cells = cells;
        this.copies = copies;
        this.loop = loop;
        this.events = events;
        this.activator = activator;
    }

    interface Activator {
        /** Activates an actor that has a local state, unless it is running, and reports whether it then runs. */
        void activate(String key, Runnable runs, Runnable doesNot);
    }

    /** Returns the version that an actor is merging now, or null. Called on the actor's thread. */
    @Nullable
    Versioned merging(String key) {
        return merging.get(key);
    }

    /** Handles a version from another node that is concurrent with the local one. */
    void meet(String key, Held held, Versioned theirs, @Nullable Versioned theirBase) {
        var name = ReplicaName.parse(key);
        if (!copies.isOwner(name.shard())) {
            copies.ship(key, held); // the owner resolves the conflict
        } else if (held.meeting == null) {
            held.meeting = theirs.version();
            if (name.isChild() || held.current.entries().isEmpty()) {
                // A child or a deleted actor can't be activated to merge, so the last write wins.
                met(key, held, theirs, false);
            } else {
                activator.activate(key, () -> reconcile(key, held, theirs, theirBase), () -> held.meeting = null);
            }
        }
        // Otherwise a merge is in progress, and the peer sends its version again afterwards.
    }

    private void reconcile(String key, Held held, Versioned theirs, @Nullable Versioned theirBase) {
        var cell = cells.hosted(key);
        if (cell == null || held.current.version().to(theirs.version()) != Relation.CONCURRENT) {
            held.meeting = null;
            return;
        }
        var base = baseOf(held, theirs, theirBase);
        var merged = new AtomicBoolean();
        cell.reconcile(new Reconciliation(
                ReplicatedEntry.unwrap(base.entries()),
                ReplicatedEntry.unwrap(theirs.entries()),
                (ours, from, other) -> {
                    merging.put(key, theirs);
                    merged.set(merge(ours, from, other));
                    return merged.get();
                },
                thrown -> {
                    merging.remove(key);
                    loop.execute(() -> met(key, held, theirs, merged.get() && thrown == null));
                }));
    }

    /** Returns the newest known common ancestor of the two versions. */
    private static Versioned baseOf(Held held, Versioned theirs, @Nullable Versioned theirBase) {
        var best = Versioned.NOTHING;
        for (var each : Stream.concat(Stream.of(held.base, theirBase), held.met.stream())
                .toList()) {
            if (each != null
                    && held.current.version().includes(each.version())
                    && theirs.version().includes(each.version())
                    && each.version().includes(best.version())) {
                best = each;
            }
        }
        return best;
    }

    /** Runs on the actor's thread. */
    @SuppressWarnings("unchecked") // all three are instances of the actor's class
    private static boolean merge(Object ours, Object base, Object theirs) {
        if (ours instanceof Mergeable<?> mergeable) {
            ((Mergeable<Object>) mergeable).merge(base, theirs);
            return true;
        }
        return false;
    }

    private void met(String key, Held held, Versioned theirs, boolean merged) {
        held.meeting = null;
        var ours = held.current;
        var both = ours.version().joined(theirs.version());
        if (!merged && !ours.version().isLaterThan(theirs.version())) {
            replace(key, held, theirs.as(both));
            overwritten(key, ours);
        } else if (!ours.version().includes(theirs.version())) {
            // The local state stays as it is, so only its version changes.
            held.current = ours.as(both);
            held.met = List.of(held.current, theirs);
            store.writeWhole(key, held, FailureReceipt.IGNORED);
            if (!merged) {
                overwritten(key, theirs);
            }
        }
        copies.ship(key, held);
    }

    /** Replaces the local version, and restarts the actor with the new state. */
    void replace(String key, Held held, Versioned by) {
        held.current = by;
        held.base = null;
        held.met = List.of();
        held.ownership = new Object();
        store.writeWhole(key, held, FailureReceipt.IGNORED);
        cells.retire(key);
    }

    private void overwritten(String key, Versioned lost) {
        events.publish(new SystemEvent.VersionOverwritten(
                key,
                "written by the node with journal "
                        + Long.toHexString(lost.version().writer())));
    }
}
