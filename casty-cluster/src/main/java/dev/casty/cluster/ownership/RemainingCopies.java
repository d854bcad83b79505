package dev.casty.cluster.ownership;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.replication.Shard;
import dev.casty.cluster.replication.Store;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Predicate;

/**
 * Tracks the replicas on a leaving node that a quorum may still need, and asks their shards' owners to re-replicate
 * them to the remaining nodes. Runs on the loop.
 */
final class RemainingCopies {
    /** The maximum number of concurrent register reads. */
    private static final int READS = 64;

    private final long self;
    private final Registers registers;
    private final AgreedStores agreed;
    private final Succession succession;
    private final StoreNetwork network;
    private final Predicate<Shard> isHeld;
    private final Deque<Shard> counting = new ArrayDeque<>();
    private int reading;

    RemainingCopies(
            long self,
            Registers registers,
            AgreedStores agreed,
            Succession succession,
            StoreNetwork network,
            Predicate<Shard> isHeld) {
        this.self = self;
        this.registers = registers;
        this.agreed = agreed;
        this.succession = succession;
        this.network = network;
        this.isHeld = isHeld;
    }

    /** Starts with all shards that the store knows. An empty shard needs a quorum of its replicas to be opened, too. */
    void begin(Store store) {
        store.shards().stream().sorted().forEach(counting::add);
    }

    /** Rechecks the remaining shards, and returns whether none of them needs this node's replica. */
    boolean check() {
        while (reading < READS && !counting.isEmpty()) {
            var shard = counting.remove();
            reading++;
            registers.read(Grant.register(shard), register -> {
                reading--;
                if (register == null || counts(shard, register)) {
                    counting.add(shard);
                }
            });
        }
        return reading == 0 && counting.isEmpty();
    }

    /** Returns the number of shards that may still need this node's replica. */
    int size() {
        return counting.size() + reading;
    }

    private boolean counts(Shard shard, Register register) {
        var grant = Grant.of(register);
        if (!grant.replicas().contains(self) && !grant.active().contains(self)) {
            return false;
        }
        if (grant.owner() == self) {
            if (!isHeld.test(shard)) {
                // This node owned the shard in an earlier term, and the shard has not been used since.
                registers.change(
                        Grant.register(shard),
                        register.version(),
                        grant.released().toBytes(),
                        result -> {});
            }
            return true;
        }
        boolean hasOwner = grant.owner() != 0 && network.isLive(grant.owner());
        var placement = agreed.placementOf(shard);
        if (placement.isEmpty()) {
            return hasOwner; // The owner is leaving too, and may still need this replica.
        }
        if (placement.size() < shard.quorum()
                && placement.contains(grant.owner())
                && grant.opened()
                && grant.replicas().size() <= shard.quorum()) {
            return false; // The remaining owner has everything, and there is no other node to replicate to.
        }
        long owner = hasOwner ? grant.owner() : succession.ownerOf(shard, grant, false);
        if (owner != 0) {
            network.askToTake(owner, shard);
        }
        return true;
    }
}
