package dev.casty.cluster.replicated.eventual;

import dev.casty.SystemEvent;
import dev.casty.cluster.Mergeable;
import dev.casty.cluster.hosting.ShardedActors;
import dev.casty.cluster.hosting.ShardedEntry;
import dev.casty.cluster.replicated.eventual.VersionStore.LocalReplica;
import dev.casty.cluster.replicated.versions.VectorVersion.Relation;
import dev.casty.cluster.replicated.versions.VersionedState;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.transport.Loop;
import dev.casty.runtime.actor.host.HostedSystem;
import dev.casty.runtime.actor.host.StateMergeRequest;
import dev.casty.runtime.storage.journal.CallbackReceipt;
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
    private final VersionStore store;
    private final ShardedActors actors;
    private final VersionDistributor distributor;
    private final Loop loop;
    private final HostedSystem events;
    private final Activator activator;
    /** The version that each actor is merging now. Accessed by any thread. */
    private final Map<String, VersionedState> merging = new ConcurrentHashMap<>();

    VersionMerger(
            VersionStore store,
            ShardedActors actors,
            VersionDistributor distributor,
            Loop loop,
            HostedSystem events,
            Activator activator) {
        this.store = store;
        this.actors = actors;
        this.distributor = distributor;
        this.loop = loop;
        this.events = events;
        this.activator = activator;
    }

    interface Activator {
        /** Activates an actor that has a local state, unless it is running, and reports whether it then runs. */
        void activate(String key, Runnable onRunning, Runnable onFailure);
    }

    /** Returns the version that an actor is merging now, or null. Called on the actor's thread. */
    @Nullable
    VersionedState merging(String key) {
        return merging.get(key);
    }

    /** Handles a version from another node that is concurrent with the local one. */
    void onConflict(String key, LocalReplica replica, VersionedState theirs, @Nullable VersionedState theirBase) {
        var name = ShardedName.parse(key);
        if (!distributor.isOwner(name.shard())) {
            distributor.sendMissing(key, replica); // the owner resolves the conflict
        } else if (replica.merging == null) {
            replica.merging = theirs.version();
            if (name.isChild() || replica.current.entries().isEmpty()) {
                // A child or a deleted actor can't be activated to merge, so the last write wins.
                finishMerge(key, replica, theirs, false);
            } else {
                activator.activate(key, () -> reconcile(key, replica, theirs, theirBase), () -> replica.merging = null);
            }
        }
        // Otherwise a merge is in progress, and the peer sends its version again afterwards.
    }

    private void reconcile(
            String key, LocalReplica replica, VersionedState theirs, @Nullable VersionedState theirBase) {
        var cell = actors.hosted(key);
        if (cell == null || replica.current.version().relationTo(theirs.version()) != Relation.CONCURRENT) {
            replica.merging = null;
            return;
        }
        var base = commonAncestor(replica, theirs, theirBase);
        var merged = new AtomicBoolean();
        cell.reconcile(new StateMergeRequest(
                ShardedEntry.unwrap(base.entries()),
                ShardedEntry.unwrap(theirs.entries()),
                (ours, from, other) -> {
                    merging.put(key, theirs);
                    merged.set(merge(ours, from, other));
                    return merged.get();
                },
                thrown -> {
                    merging.remove(key);
                    loop.execute(() -> finishMerge(key, replica, theirs, merged.get() && thrown == null));
                }));
    }

    /** Returns the newest known common ancestor of the two versions. */
    private static VersionedState commonAncestor(
            LocalReplica replica, VersionedState theirs, @Nullable VersionedState theirBase) {
        var best = VersionedState.EMPTY;
        for (var each : Stream.concat(Stream.of(replica.base, theirBase), replica.lastMerged.stream())
                .toList()) {
            if (each != null
                    && replica.current.version().includes(each.version())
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

    private void finishMerge(String key, LocalReplica replica, VersionedState theirs, boolean merged) {
        replica.merging = null;
        var ours = replica.current;
        var joined = ours.version().merged(theirs.version());
        if (!merged && !ours.version().isLaterThan(theirs.version())) {
            replace(key, replica, theirs.withVersion(joined));
            publishOverwritten(key, ours);
        } else if (!ours.version().includes(theirs.version())) {
            // The local state stays as it is, so only its version changes.
            replica.current = ours.withVersion(joined);
            replica.lastMerged = List.of(replica.current, theirs);
            store.writeSnapshot(key, replica, CallbackReceipt.IGNORED);
            if (!merged) {
                publishOverwritten(key, theirs);
            }
        }
        distributor.sendMissing(key, replica);
    }

    /** Replaces the local version, and restarts the actor with the new state. */
    void replace(String key, LocalReplica replica, VersionedState replacement) {
        replica.current = replacement;
        replica.base = null;
        replica.lastMerged = List.of();
        replica.ownership = new Object();
        store.writeSnapshot(key, replica, CallbackReceipt.IGNORED);
        actors.retire(key);
    }

    private void publishOverwritten(String key, VersionedState lost) {
        events.publish(new SystemEvent.VersionOverwritten(
                key,
                "written by the node with journal "
                        + Long.toHexString(lost.version().writer())));
    }
}
