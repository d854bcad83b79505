package dev.casty.cluster.offline;

import dev.casty.cluster.ownership.ShardAssignment;
import dev.casty.cluster.replicated.journal.StorageId;
import dev.casty.cluster.replicated.paxos.Acceptor;
import dev.casty.cluster.replicated.quorum.ReplicaHead;
import dev.casty.cluster.shard.Baseline;
import dev.casty.cluster.shard.Shard;
import dev.casty.journal.Stored;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Recognizes, in the journals of stopped nodes, the replicas that have missed their actor's deletion. It applies the
 * {@link Baseline} of each shard, as a new owner does.
 */
final class StaleReplicaDetector {
    private final List<Function<String, Stored>> journals;
    private final List<Long> storageIds;
    private final Map<Shard, ShardAssignment> assignments = new HashMap<>();

    enum Verdict {
        CURRENT,
        /** No node of the baseline has the actor. */
        DELETED,
        /** Only stale replicas have the actor, but a journal of the baseline is missing. */
        POSSIBLY_DELETED
    }

    /** Takes a function that reads a key for each journal. */
    StaleReplicaDetector(List<Function<String, Stored>> journals) {
        this.journals = journals;
        storageIds = journals.stream().map(StorageId::readUnlessStale).toList();
    }

    /** Returns the newest assignment that the journals have accepted for a shard, and caches it. */
    ShardAssignment assignmentOf(Shard shard) {
        return assignments.computeIfAbsent(
                shard, _ -> ShardAssignment.of(Acceptor.highestAccepted(journals, ShardAssignment.register(shard))));
    }

    /** Judges an actor by the heads of its replicas, which are keyed by the index of their journal. */
    Verdict judge(Shard shard, Map<Integer, ReplicaHead> heads) {
        // An outdated shard assignment is good enough, because its baseline was complete at the time.
        var baseline = assignmentOf(shard).baseline();
        if (heads.entrySet().stream()
                .anyMatch(each -> baseline.accepts(
                        storageIds.get(each.getKey()), each.getValue().epoch()))) {
            return Verdict.CURRENT;
        }
        // One node would be enough, unless it was restored from a backup. Dropping a live actor is the worse mistake.
        return storageIds.containsAll(baseline.stores()) ? Verdict.DELETED : Verdict.POSSIBLY_DELETED;
    }
}
