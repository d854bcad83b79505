package dev.casty.cluster.node;

import dev.casty.cluster.coordination.RemainingFounders;
import dev.casty.cluster.ownership.OwnershipService;
import dev.casty.cluster.quorum.Shard;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Hands a leaving node's shards, replicas and founder seat to the nodes that stay, and describes what they would lack if
 * it stopped now.
 *
 * <p>The seat goes first, concurrently with the shards. A shard that is left behind fails over, but a lost majority can
 * only be restored with this node's journal. The seat is checked again at the end, because other founders may have left
 * in the meantime. Confined to the event loop.
 */
final class Handover {
    private final ReplicationServices replication;
    private final OwnershipService owners;
    private boolean started;
    private boolean drained;
    /** Whether a seat handover is in progress. */
    private boolean handingOverSeat;

    private volatile boolean finished;

    Handover(ReplicationServices replication, OwnershipService owners) {
        this.replication = replication;
        this.owners = owners;
    }

    /** Starts the handover. If it has finished with a vote that is still needed, looks for a successor again. */
    void start() {
        if (!started) {
            started = true;
            owners.leave(this::handOverSeat, () -> {
                drained = true;
                handOverSeat();
            });
        } else if (finished && neededVote().isPresent()) {
            finished = false;
            handOverSeat();
        }
    }

    private void handOverSeat() {
        if (handingOverSeat) {
            return;
        }
        handingOverSeat = true;
        boolean isFinal = drained;
        replication.role().handOverSeat(() -> {
            handingOverSeat = false;
            if (isFinal) {
                replication.announceLeaving();
                finished = true;
            } else if (drained) {
                handOverSeat();
            }
        });
    }

    /** Returns whether nothing is left to wait for. Thread-safe. */
    boolean isFinished() {
        return finished;
    }

    /** Returns the loop time at which the handover last made progress. Thread-safe. */
    long progressAt() {
        return owners.handoverProgressAt();
    }

    /** Describes why no handover can be safe, because too few nodes would remain. Empty once it has started. */
    List<String> obstacles() {
        if (started || remainingNodes() == 0) {
            return List.of();
        }
        var vote = replication
                .role()
                .remainingFounders()
                .filter(each -> !each.canFormMajority())
                .flatMap(RemainingFounders::neededVote);
        return Stream.concat(vote.stream(), missingNodes().stream()).toList();
    }

    /** Describes what the other nodes would lack if this node stopped now. */
    List<String> risks() {
        var risks = new ArrayList<>(drained ? List.<String>of() : owners.describeUnfinished());
        if (!finished || remainingNodes() > 0) {
            neededVote().ifPresent(risks::add);
        }
        if (remainingNodes() > 0) {
            missingNodes().ifPresent(risks::add);
        }
        if (!finished && risks.isEmpty()) {
            risks.add("it could not confirm that the other nodes can do without it, because too few of them respond");
        }
        return risks;
    }

    private Optional<String> neededVote() {
        return replication.role().remainingFounders().flatMap(RemainingFounders::neededVote);
    }

    private Optional<String> missingNodes() {
        var store = replication.replicaStore();
        int remaining = remainingNodes();
        return store.shards().stream()
                .filter(each -> store.size(each) > 0 && each.requiredAcks() > remaining)
                .max(Comparator.comparingInt(Shard::requiredAcks).thenComparing(Comparator.naturalOrder()))
                .map(shard -> shard.consistency() + " actors with " + shard.replicas() + " replicas need "
                        + shard.requiredAcks() + " nodes, but only " + remaining + " would remain");
    }

    private int remainingNodes() {
        return replication.storages().remainingIds(owners::isOnRoster).size();
    }
}
