package dev.casty.cluster.ownership;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.lease.RegisterClient;
import dev.casty.cluster.quorum.ReplicaStore;
import dev.casty.cluster.quorum.Shard;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Tracks the replicas on a leaving node that a quorum may still need, and asks their shards' owners to re-replicate
 * them to the remaining nodes. Runs on the loop.
 */
final class ReplicaDrain {
    /** The maximum number of concurrent register reads. */
    private static final int MAX_CONCURRENT_READS = 64;

    private final long self;
    private final RegisterClient registers;
    private final RosterTracker roster;
    private final NextOwnerPolicy policy;
    private final StoreNetwork network;
    private final Predicate<Shard> isOwned;
    private final SequencedSet<Shard> needed = new LinkedHashSet<>();
    /** The shards whose release is being written to their register. */
    private final Set<Shard> releasing = new HashSet<>();

    private int reading;

    ReplicaDrain(
            long self,
            RegisterClient registers,
            RosterTracker roster,
            NextOwnerPolicy policy,
            StoreNetwork network,
            Predicate<Shard> isOwned) {
        this.self = self;
        this.registers = registers;
        this.roster = roster;
        this.policy = policy;
        this.network = network;
        this.isOwned = isOwned;
    }

    /** Starts with all shards that the store knows. An empty shard needs a quorum of its replicas to be opened, too. */
    void start(ReplicaStore store) {
        store.shards().stream().sorted().forEach(needed::add);
    }

    /** Checks a shard again, because its assignment has changed. */
    void add(Shard shard) {
        needed.add(shard);
    }

    /** Rechecks the remaining shards, and returns whether none of them needs this node's replica. */
    boolean check() {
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

    /** Returns the number of shards that may still need this node's replica. */
    int size() {
        return needed.size() + reading;
    }

    private boolean isNeeded(Shard shard, Register register) {
        var assignment = ShardAssignment.of(register);
        if (!assignment.replicas().contains(self)
                && !assignment.authoritativeReplicas().contains(self)) {
            return false;
        }
        if (assignment.owner() == self) {
            if (!isOwned.test(shard) && releasing.add(shard)) {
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
        var placement = roster.placementOf(shard);
        if (placement.isEmpty()) {
            return hasOwner; // The owner is leaving too, and may still need this replica.
        }
        if (placement.size() < shard.quorum()
                && placement.contains(assignment.owner())
                && assignment.opened()
                && assignment.replicas().size() <= shard.quorum()) {
            return false; // The remaining owner has everything, and there is no other node to replicate to.
        }
        long owner = hasOwner ? assignment.owner() : policy.nextOwner(shard, assignment, false);
        if (owner != 0) {
            network.askToTake(owner, shard);
        }
        return true;
    }
}
