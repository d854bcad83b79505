package dev.casty.cluster.replicas;

import dev.casty.cluster.ownership.Owner;
import dev.casty.cluster.replication.ReplicaName;
import dev.casty.cluster.replication.Shard;
import dev.casty.cluster.replication.Store;
import dev.casty.cluster.transport.Loop;
import java.util.function.BooleanSupplier;

/**
 * Keeps cluster singletons running even if they receive no messages. Each node with a replica of a singleton, or every
 * node with a shared journal, periodically checks that the singleton's shard has an owner, and takes the shard if it is
 * next in line. The owner activates the singletons that are not running. Confined to the event loop.
 */
final class Singletons {
    private final Loop loop;
    private final Store copies;
    private final CoordinatedReplicas replicas;
    private final BooleanSupplier closing;
    private final StateJournal journal;

    Singletons(Loop loop, Store copies, CoordinatedReplicas replicas, StateJournal journal, BooleanSupplier closing) {
        this.journal = journal;
        this.loop = loop;
        this.copies = copies;
        this.replicas = replicas;
        this.closing = closing;
    }

    /** Starts the periodic check. */
    void begin(long periodNanos) {
        if (!closing.getAsBoolean()) {
            lookAfterAll();
            loop.schedule(periodNanos, () -> begin(periodNanos));
        }
    }

    void lookAfterAll() {
        copies.shards().stream().filter(Shard::isOfSingletons).sorted().toList().forEach(this::lookAfter);
        journal.findSharedSingletons(this::lookAfter);
    }

    /** Finds the shard's owner, and activates its singletons if that is this node. */
    void lookAfter(Shard shard) {
        var owners = replicas.owners();
        if (owners == null || owners.isHeld()) {
            return;
        }
        owners.find(shard, owner -> {
            if (owner instanceof Owner.Here(var here)) {
                here.findKeys(keys ->
                        keys.stream().filter(Singletons::hasNoParent).forEach(key -> replicas.activate(here, key)));
            }
        });
    }

    private static boolean hasNoParent(String key) {
        return !ReplicaName.parse(key).isChild();
    }
}
