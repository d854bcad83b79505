package dev.casty.cluster.ownership;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.replication.Shard;
import java.util.function.Consumer;

/**
 * Finds a shard's owner, and claims the shard if it has none and this node is next in line. Ownership changes only when
 * the owner releases the shard or its lease term ends. Runs on the loop.
 */
final class OwnerFinder {
    /** The number of conflicts on the register after which a lookup fails. */
    private static final int MAX_TRIES = 5;

    private final long self;
    private final Registers registers;
    private final OwnLease lease;
    private final LeaseMonitor monitor;
    private final GenerationMonitor generations;
    private final Succession succession;
    private final StoreNetwork network;
    private final OwnedShards owned;
    private final OwnerInquiries inquiries;
    /** Whether this node is leaving, and therefore claims no shards. */
    private boolean leaving;

    OwnerFinder(
            long self,
            Registers registers,
            OwnLease lease,
            LeaseMonitor monitor,
            GenerationMonitor generations,
            Succession succession,
            StoreNetwork network,
            OwnedShards owned,
            OwnerInquiries inquiries) {
        this.self = self;
        this.registers = registers;
        this.lease = lease;
        this.monitor = monitor;
        this.generations = generations;
        this.succession = succession;
        this.network = network;
        this.owned = owned;
        this.inquiries = inquiries;
    }

    /** Stops claiming shards. */
    void leave() {
        leaving = true;
    }

    /** Reports a shard's owner, synchronously if this node has the shard open. */
    void find(Shard shard, Consumer<Owner> asker) {
        var holding = owned.holdings().of(shard);
        if (holding != null && holding.primary.isOpen()) {
            asker.accept(new Owner.Here(holding.primary));
        } else if (holding != null && holding.isLate) {
            // A remote caller would give up before the next timeout here, and would not learn the reason.
            asker.accept(new Owner.Nobody(holding.primary.obstacle()));
        } else if (inquiries.add(shard, asker) && holding == null) {
            look(shard, 0);
        }
    }

    private void look(Shard shard, int tries) {
        registers.read(Grant.register(shard), register -> {
            if (register == null) {
                nobody(shard, undecided());
            } else {
                decide(shard, register, tries);
            }
        });
    }

    private void decide(Shard shard, Register register, int tries) {
        var grant = Grant.of(register);
        if (tries >= MAX_TRIES) {
            nobody(shard, "other nodes are competing for its shard");
        } else if (isOthers(grant) && network.isLive(grant.owner())) {
            inquiries.answer(shard, new Owner.There(grant.owner()));
        } else {
            // Other nodes still regard the owner from an earlier term as the owner, so it has to reclaim the shard.
            long candidate = grant.owner() == self && !leaving
                    ? self
                    : succession.ownerOf(shard, grant, !leaving && !owned.hasEnded());
            if (candidate == 0) {
                nobody(shard, "no other node is alive");
            } else if (candidate != self) {
                inquiries.answer(shard, new Owner.There(candidate));
            } else if (isOthers(grant)) {
                monitor.inspect(grant.owner(), grant.tenure(), verdict -> inspected(shard, grant, verdict, tries));
            } else {
                take(shard, register.version(), grant, tries);
            }
        }
    }

    private boolean isOthers(Grant grant) {
        return grant.owner() != 0 && grant.owner() != self;
    }

    private void inspected(Shard shard, Grant seen, LeaseMonitor.Verdict verdict, int tries) {
        switch (verdict) {
            case OVER ->
                registers.read(Grant.register(shard), register -> {
                    if (register == null) {
                        nobody(shard, undecided());
                    } else if (Grant.of(register).equals(seen)) {
                        take(shard, register.version(), seen, tries);
                    } else {
                        decide(shard, register, tries + 1);
                    }
                });
            case HELD -> nobody(shard, "its owner can't be reached, but still holds a lease");
            case UNKNOWN -> nobody(shard, undecided());
        }
    }

    private void take(Shard shard, long version, Grant grant, int tries) {
        if (!lease.isHeld()) {
            nobody(shard, undecided());
            return;
        }
        if (shard.isShared() && generations.mayHaveLostOwner(grant.epoch())) {
            nobody(shard, "the shared journal may have lost commits, and earlier leases have not expired yet");
            return;
        }
        var next = shard.isShared()
                ? grant.sharedTo(self, lease.number(), generations.generation())
                : grant.to(self, lease.number(), succession.replicasOf(shard, grant));
        registers.change(Grant.register(shard), version, next.toBytes(), register -> {
            if (register == null) {
                nobody(shard, undecided());
            } else if (!register.holds(next.toBytes())) {
                decide(shard, register, tries + 1);
            } else if (next.tenure() != lease.number() || !lease.isHeld() || owned.hasEnded()) {
                nobody(shard, "this node's lease has expired");
            } else {
                owned.take(shard, grant, next, register.version());
            }
        });
    }

    private void nobody(Shard shard, String why) {
        inquiries.answer(shard, new Owner.Nobody(why));
    }

    private String undecided() {
        long seconds = lease.lackingNanos() / 1_000_000_000;
        var whom = network.ownName() + (seconds == 0 ? "" : " for " + seconds + " s");
        return network.hasFounders()
                ? "no majority of the founders answers " + whom + ". Start the founders that are down, or repair the"
                        + " network between them. Actors then resume automatically"
                : "the authority does not answer " + whom + ". With a shared journal that is the database, and health()"
                        + " has its latest error. Actors resume automatically when it is available";
    }
}
