package dev.casty.cluster.sharding;

import dev.casty.cluster.ownership.OwnershipService;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Hands a leaving node's shards, states and founder seat to the nodes that stay, and describes what they would lack if
 * it stopped now.
 *
 * <p>The seat goes first, concurrently with the shards. A shard that is left behind fails over, but a lost majority can
 * only be restored with this node's journal. The seat is checked again at the end, because other founders may have left
 * in the meantime. Confined to the event loop.
 */
public final class Handover {
    private final ShardServices services;
    private final StorageHandover storage;
    private final OwnershipService owners;
    private boolean started;
    private boolean drained;
    /** Whether a seat handover is in progress. */
    private boolean handingOverSeat;

    private volatile boolean finished;

    public Handover(ShardServices services, OwnershipService owners) {
        this.services = services;
        storage = services.storage().handover();
        this.owners = owners;
    }

    /** Starts the handover. If it has finished with a vote that is still needed, looks for a successor again. */
    public void start() {
        if (!started) {
            started = true;
            owners.leave(this::handOverSeat, () -> {
                drained = true;
                handOverSeat();
            });
        } else if (finished && storage.neededVote().isPresent()) {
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
        storage.handOverSeat(() -> {
            handingOverSeat = false;
            if (isFinal) {
                services.announceLeaving();
                finished = true;
            } else if (drained) {
                handOverSeat();
            }
        });
    }

    /** Returns whether nothing is left to wait for. Thread-safe. */
    public boolean isFinished() {
        return finished;
    }

    /** Returns the loop time at which the handover last made progress. Thread-safe. */
    public long progressAt() {
        return owners.handoverProgressAt();
    }

    /** Describes why no handover can be safe, because too few nodes would remain. Empty once it has started. */
    public List<String> obstacles() {
        if (started || remainingNodes() == 0) {
            return List.of();
        }
        return Stream.concat(storage.irreplaceableVote().stream(), storage.missingNodes(remainingNodes()).stream())
                .toList();
    }

    /** Describes what the other nodes would lack if this node stopped now. */
    public List<String> risks() {
        var risks = new ArrayList<>(drained ? List.<String>of() : owners.describeUnfinished());
        if (!finished || remainingNodes() > 0) {
            storage.neededVote().ifPresent(risks::add);
        }
        if (remainingNodes() > 0) {
            storage.missingNodes(remainingNodes()).ifPresent(risks::add);
        }
        if (!finished && risks.isEmpty()) {
            risks.add("it could not confirm that the other nodes can do without it, because too few of them respond");
        }
        return risks;
    }

    private int remainingNodes() {
        return services.storages().remainingIds(owners.roster()::contains).size();
    }
}
