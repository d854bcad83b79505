package dev.casty.cluster.replicated;

import dev.casty.cluster.ownership.ServiceGap;
import dev.casty.cluster.ownership.StandingWarning;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.transport.Loop;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns while a node without a journal holds replicas, which it can only keep in memory. Confined to the event loop. */
final class MemoryReplicaMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(MemoryReplicaMonitor.class);
    private static final long CHECK_NANOS = 1_000_000_000;
    private static final String PROBLEM = "has no journal, so it keeps replicas of durable actors in memory and loses"
            + " them when it stops. Give it a journal, as with journal(FileJournal.at(path)). With QUORUM or ALL, it also"
            + " suffices that as many other nodes have one as an actor has replicas";

    private final String node;
    private final Loop loop;
    private final Function<Shard, CompletionStage<Boolean>> isStillHeld;
    private final StandingWarning warning;
    private final SequencedSet<Shard> shards = new LinkedHashSet<>();
    private boolean hasLogged;

    /** {@code isStillHeld} reports on the loop whether the cluster may rely on this node's replica of a shard. */
    MemoryReplicaMonitor(String node, Loop loop, Function<Shard, CompletionStage<Boolean>> isStillHeld) {
        this.node = node;
        this.loop = loop;
        this.isStillHeld = isStillHeld;
        warning = new StandingWarning(loop);
    }

    /** Called before a replica of an actor is written, so the warning precedes the acknowledgment. */
    void onWrite(String key) {
        if (shards.isEmpty()) {
            warning.raise("this node " + PROBLEM);
            loop.schedule(CHECK_NANOS, this::check);
        }
        if (!hasLogged) {
            hasLogged = true;
            LOG.warn("{} {}", node, PROBLEM);
        }
        shards.add(ShardedName.parse(key).shard());
    }

    /** One shard is enough to keep the warning, so the others are looked up only once it has moved. */
    private void check() {
        var shard = shards.getFirst();
        var _ = isStillHeld.apply(shard).thenAccept(isHeld -> {
            if (!isHeld) {
                shards.remove(shard);
            }
            if (shards.isEmpty()) {
                warning.clear();
            } else {
                loop.schedule(isHeld ? CHECK_NANOS : 0, this::check);
            }
        });
    }

    /** Thread-safe. */
    Optional<ServiceGap> warning() {
        return warning.get();
    }
}
