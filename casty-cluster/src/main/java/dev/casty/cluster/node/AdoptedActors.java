package dev.casty.cluster.node;

import dev.casty.ActorSpec;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.hosting.PlainEntries;
import dev.casty.cluster.hosting.ShardedEntry;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.routing.NamedTargets;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.sharedjournal.SharedStateStore;
import dev.casty.codec.CodecException;
import dev.casty.journal.Entry;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Stored;
import dev.casty.runtime.actor.host.HostedSystem;
import dev.casty.runtime.durable.inspection.ReservedFields;
import dev.casty.runtime.durable.layout.ClusterSpec;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Spawns the named actors that the pending work of a single process is waiting for. A cluster finds an actor's spec in
 * the actor's own state. A single process may have stored it only with a delivery to that actor, or with a child's
 * reminder. If the journal doesn't respond, the next attempt of that work gets here again. Thread-safe.
 */
record AdoptedActors(OpenJournal journal, HostedSystem local, NamedTargets targets) {
    /** Spawns the receiver of a delivery, or its top-level ancestor, from the spec that the sender has stored. */
    void spawnReceiver(String path, byte[] storedSpec) {
        var root = ShardedName.rootOf(path);
        var _ = read(root).thenAccept(stored -> {
            if (completeSpecOf(stored) == null && (root.equals(path) || !isDeleted(stored))) {
                spawn(path, storedSpec);
            }
        });
    }

    /** Spawns the top-level ancestor of a due child from the spec that the child has stored. */
    void spawnAncestor(String child) {
        var _ = read(ShardedName.rootOf(child)).thenAcceptBoth(read(child), (root, stored) -> {
            var spec = completeSpecOf(stored);
            if (spec != null && completeSpecOf(root) == null && !isDeleted(root)) {
                spawn(child, new ClusterSpec(spec.type(), spec.bytes()).toStoredSpec());
            }
        });
    }

    private CompletableFuture<Stored> read(String key) {
        return journal.readAsync(key)
                .thenApply(stored -> new Stored(stored.sequence(), SharedStateStore.withoutTimes(stored.entries())));
    }

    private static @Nullable EncodedSpec completeSpecOf(Stored stored) {
        var spec = ShardedEntry.lacksSpec(stored.entries()) ? null : ShardedEntry.encodedSpec(stored.entries());
        return PlainEntries.isComplete(spec) ? spec : null;
    }

    /** A journal remembers the sequence number of a deleted key for a while. */
    private static boolean isDeleted(Stored stored) {
        List<Entry> entries = stored.entries();
        return entries.isEmpty()
                ? stored.sequence() > 0
                : ReservedFields.isTombstone(ShardedEntry.unwrap(entries.subList(0, 1)));
    }

    private void spawn(String path, byte[] storedSpec) {
        var root = ShardedName.parse(ShardedName.rootOf(path));
        try {
            ActorSpec<?> spec = local.readSpec(root.key(), storedSpec);
            if (spec.durable() && !root.isSingleton()) {
                var _ = targets.actor(root.name(), spec.scope(ClusterScope.cluster()));
            }
        } catch (CodecException | IllegalArgumentException e) {
            local.wakeUpRefused(path, String.valueOf(e.getMessage()));
        }
    }
}
