package dev.casty.cluster.replicated;

import dev.casty.cluster.replicated.coordination.FounderReplacer;
import dev.casty.cluster.replicated.coordination.RemainingFounders;
import dev.casty.cluster.replicated.eventual.EventualReplication;
import dev.casty.cluster.replicated.quorum.ReplicaStore;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.sharding.StorageHandover;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Supplier;

/** Passes on a leaving node's founder seat and its replicas of {@code ONE} actors. Confined to the event loop. */
record ReplicaHandover(Supplier<Optional<FounderReplacer>> replacer, ReplicaStore store, EventualReplication eventual)
        implements StorageHandover {
    @Override
    public void handOverSeat(Runnable onDone) {
        replacer.get().ifPresentOrElse(each -> each.handOverSeat(onDone), onDone);
    }

    @Override
    public void handOverUnownedStates(Runnable onDone) {
        eventual.leave(onDone);
    }

    @Override
    public Optional<String> neededVote() {
        return replacer.get().map(FounderReplacer::remaining).flatMap(RemainingFounders::neededVote);
    }

    @Override
    public Optional<String> irreplaceableVote() {
        return replacer.get()
                .map(FounderReplacer::remaining)
                .filter(each -> !each.canFormMajority())
                .flatMap(RemainingFounders::neededVote);
    }

    @Override
    public Optional<String> missingNodes(int remaining) {
        return store.shards().stream()
                .filter(each -> store.size(each) > 0 && each.requiredAcks() > remaining)
                .max(Comparator.comparingInt(Shard::requiredAcks).thenComparing(Comparator.naturalOrder()))
                .map(shard -> shard.consistency() + " actors with " + shard.replicas() + " replicas need "
                        + shard.requiredAcks() + " nodes, but only " + remaining + " would remain");
    }
}
