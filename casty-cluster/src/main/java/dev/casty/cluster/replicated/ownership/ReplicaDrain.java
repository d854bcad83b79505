package dev.casty.cluster.replicated.ownership;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.lease.RegisterClient;
import dev.casty.cluster.ownership.ShardAssignment;
import dev.casty.cluster.ownership.ShardLifecycle;
import dev.casty.cluster.ownership.StoreDrain;
import dev.casty.cluster.ownership.StoreNetwork;
import dev.casty.cluster.replicated.quorum.ReplicaStore;
import dev.casty.cluster.shard.Shard;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;

/**
 * Tracks the replicas on a leaving node that a quorum may still need, and asks their shards' owners to re-replicate
 * them to the remaining nodes. The number of replicas therefore doesn't drop, even if other nodes leave or fail at the
 * same time. Runs on the loop.
 */
final class ReplicaDrain implements StoreDrain {
    /** The maximum number of concurrent register reads. */
    private static final int MAX_CONCURRENT_READS = 64;

    private final long self;
    private final RegisterClient registers;
    private final ShardLifecycle shards;
    private final StoreNetwork network;
    private final ReplicaStore store;
    private final SequencedSet<Shard> needed = new LinkedHashSet<>();
    /** The shards whose release is being written to their register. */
    private final Set<Shard> releasing = new HashSet<>();

    private int reading;
    private boolean started;
    private boolean finished;

    ReplicaDrain(ShardLifecycle shards, ReplicaStore store) {
        self = shards.context().self();
        registers = shards.context().registers();
        network = shards.context().network();
        this.shards = shards;
        this.store = store;
    }

    /** Starts with all shards that the store knows. An empty shard needs a quorum of its replicas to be opened, too. */
    @Override
    public void start() {
        started = true;
        store.shards().stream().sorted().forEach(needed::add);
    }

    /**
     * Returns whether this node may take part in a shard's epoch. An owner whose roster is out of date may have made it
     * a replica in a new one, so the drain must either wait for that shard too, or keep it from relying on this node.
     */
    boolean admits(Shard shard, long epoch) {
        if (!started || epoch <= store.epoch(shard)) {
            return true;
        }
        if (!finished) {
            needed.add(shard);
        }
        return !finished;
    }

    @Override
    public void finish() {
        finished = true;
    }

    /** Rechecks the remaining shards, and returns whether none of them needs this node's replica. */
    @Override
    public boolean check() {
        while (reading < MAX_CONCURRENT_READS && !needed.isEmpty()) {
            var shard = needed.removeFirst();
            reading++;
            registers.read(ShardAssignment.register(shard), register -> {
                reading--;
                if (register == null || isNeeded(shard, register)) {
                    needed.add(shard);
                }
            });
        }
        return reading == 0 && needed.isEmpty();
    }

    @Override
    public int size() {
        return needed.size() + reading;
    }

    private boolean isNeeded(Shard shard, Register register) {
        var assignment = ShardAssignment.of(register);
        if (!assignment.replicas().contains(self)
                && !assignment.authoritativeReplicas().contains(self)) {
            return false;
        }
        if (assignment.owner() == self) {
            if (shards.table().get(shard) == null && releasing.add(shard)) {
                // This node owned the shard in an earlier term, and the shard has not been used since.
                registers.change(
                        ShardAssignment.register(shard),
                        register.version(),
                        assignment.released().toBytes(),
                        result -> releasing.remove(shard));
            }
            return true;
        }
        boolean hasOwner = assignment.owner() != 0 && network.isLive(assignment.owner());
        var placement = shards.roster().placementOf(shard);
        if (placement.isEmpty()) {
            return hasOwner; // The owner is leaving too, and may still need this replica.
        }
        if (placement.size() < shard.quorum()
                && placement.contains(assignment.owner())
                && assignment.opened()
                && assignment.replicas().size() <= shard.quorum()) {
            return false; // The remaining owner has everything, and there is no other node to replicate to.
        }
        long owner = hasOwner ? assignment.owner() : shards.policy().nextOwner(shard, assignment, false);
        if (owner != 0) {
            network.askToTake(owner, shard);
        }
        return true;
    }
}
