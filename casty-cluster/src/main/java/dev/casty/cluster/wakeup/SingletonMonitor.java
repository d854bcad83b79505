package dev.casty.cluster.wakeup;

import dev.casty.cluster.hosting.CoordinatedReplication;
import dev.casty.cluster.hosting.StateJournal;
import dev.casty.cluster.ownership.ShardOwner;
import dev.casty.cluster.quorum.ReplicaStore;
import dev.casty.cluster.quorum.ReplicatedName;
import dev.casty.cluster.quorum.Shard;
import dev.casty.cluster.transport.Loop;
import java.util.function.BooleanSupplier;

/**
 * Keeps cluster singletons running even if they receive no messages. Each node with a replica of a singleton, or every
 * node with a shared journal, periodically checks that the singleton's shard has an owner, and takes the shard if it is
 * next in line. The owner activates the singletons that are not running. Confined to the event loop.
 */
public final class SingletonMonitor {
    private final Loop loop;
    private final ReplicaStore replicaStore;
    private final CoordinatedReplication coordinated;
    private final BooleanSupplier closing;
    private final StateJournal journal;

    public SingletonMonitor(
            Loop loop,
            ReplicaStore replicaStore,
            CoordinatedReplication coordinated,
            StateJournal journal,
            BooleanSupplier closing) {
        this.journal = journal;
        this.loop = loop;
        this.replicaStore = replicaStore;
        this.coordinated = coordinated;
        this.closing = closing;
    }

    /** Starts the periodic check. */
    public void start(long periodNanos) {
        if (!closing.getAsBoolean()) {
            checkAll();
            loop.schedule(periodNanos, () -> start(periodNanos));
        }
    }

    public void checkAll() {
        replicaStore.shards().stream()
                .filter(Shard::isForSingletons)
                .sorted()
                .toList()
                .forEach(this::check);
        journal.findSharedSingletons(this::check);
    }

    /** Finds the shard's owner, and activates its singletons if that is this node. */
    public void check(Shard shard) {
        var owners = coordinated.owners();
        if (owners == null || owners.isHeld()) {
            return;
        }
        owners.find(shard, owner -> {
            if (owner instanceof ShardOwner.Local(var here)) {
                here.findKeys(keys -> keys.stream()
                        .filter(SingletonMonitor::isTopLevel)
                        .forEach(key -> coordinated.activate(here, key)));
            }
        });
    }

    private static boolean isTopLevel(String key) {
        return !ReplicatedName.parse(key).isChild();
    }
}
