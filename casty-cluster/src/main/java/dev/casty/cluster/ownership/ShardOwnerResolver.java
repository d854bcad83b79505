package dev.casty.cluster.ownership;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.lease.LeaseMonitor;
import dev.casty.cluster.lease.LocalLease;
import dev.casty.cluster.lease.RegisterClient;
import dev.casty.cluster.shard.Shard;
import java.util.function.Consumer;

/**
 * Finds a shard's owner, and claims the shard if it has none and this node is next in line. Ownership changes only when
 * the owner releases the shard or its lease term ends. Runs on the loop.
 */
final class ShardOwnerResolver {
    /** The number of conflicts on the register after which a lookup fails. */
    private static final int MAX_TRIES = 5;

    private static final long SURVEY_POLL_NANOS = 100_000_000;

    private final long self;
    private final RegisterClient registers;
    private final LocalLease lease;
    private final LeaseMonitor monitor;
    private final OwnershipAdmission admission;
    private final OwnershipProtocol protocol;
    private final StoreNetwork network;
    private final ShardLifecycle owned;
    private final PendingOwnerLookups lookups;
    /** Whether this node is leaving, and therefore claims no shards. */
    private boolean leaving;

    ShardOwnerResolver(OwnershipProtocol protocol, LeaseMonitor monitor, OwnershipAdmission admission) {
        this.admission = admission;
        this.protocol = protocol;
        this.monitor = monitor;
        owned = protocol.shards();
        self = owned.context().self();
        registers = owned.context().registers();
        network = owned.context().network();
        lease = owned.lease();
        lookups = owned.lookups();
    }

    /** Stops claiming shards. */
    void leave() {
        leaving = true;
    }

    /** Reports a shard's owner, synchronously if this node has the shard open. */
    void find(Shard shard, Consumer<ShardOwner> callback) {
        var entry = owned.table().get(shard);
        if (entry != null && entry.primary().isOpen()) {
            callback.accept(new ShardOwner.Local(entry.primary()));
        } else if (entry != null && entry.hasTimedOut()) {
            // A remote caller would give up before the next timeout here, and would not learn the reason.
            callback.accept(new ShardOwner.Unavailable(entry.primary().whyNotOpen()));
        } else if (shard.isShared() != protocol.sharesJournal()) {
            callback.accept(new ShardOwner.Unavailable(
                    "shard " + shard + " belongs to a cluster with another kind of journal"));
        } else if (lookups.add(shard, callback) && entry == null) {
            readAssignment(shard, 0);
        }
    }

    private void readAssignment(Shard shard, int tries) {
        registers.read(ShardAssignment.register(shard), register -> {
            if (register == null) {
                fail(shard, describeAuthorityOutage());
            } else {
                decide(shard, register, tries);
            }
        });
    }

    private void decide(Shard shard, Register register, int tries) {
        var assignment = ShardAssignment.of(register);
        if (tries >= MAX_TRIES) {
            fail(shard, "other nodes are competing for its shard");
        } else if (isOwnedElsewhere(assignment) && network.isLive(assignment.owner())) {
            lookups.complete(shard, new ShardOwner.Remote(assignment.owner()));
        } else {
            // Other nodes still regard the owner from an earlier term as the owner, so it has to reclaim the shard.
            long candidate = assignment.owner() == self && !leaving
                    ? self
                    : owned.policy().nextOwner(shard, assignment, !leaving && !owned.isStopped());
            if (candidate == 0) {
                boolean isMain = !owned.context().hold().isPermanent();
                fail(shard, isMain ? "no other node is alive" : "no node with the role main is alive");
            } else if (candidate != self) {
                lookups.complete(shard, new ShardOwner.Remote(candidate));
            } else if (admission.awaitsSurvey(owned.roster())) {
                owned.context().loop().schedule(SURVEY_POLL_NANOS, () -> readAssignment(shard, tries));
            } else {
                take(shard, register.version(), assignment, tries);
            }
        }
    }

    private void take(Shard shard, long version, ShardAssignment assignment, int tries) {
        var obstacle = admission.obstacle(owned.roster(), assignment.owner());
        if (obstacle.isPresent()) {
            fail(shard, obstacle.get());
        } else if (isOwnedElsewhere(assignment)) {
            monitor.revokeIfExpired(
                    assignment.owner(),
                    assignment.leaseTerm(),
                    status -> onLeaseChecked(shard, assignment, status, tries));
        } else {
            claim(shard, version, assignment, tries);
        }
    }

    private boolean isOwnedElsewhere(ShardAssignment assignment) {
        return assignment.owner() != 0 && assignment.owner() != self;
    }

    private void onLeaseChecked(Shard shard, ShardAssignment seen, LeaseMonitor.LeaseStatus status, int tries) {
        switch (status) {
            case ENDED ->
                registers.read(ShardAssignment.register(shard), register -> {
                    if (register == null) {
                        fail(shard, describeAuthorityOutage());
                    } else if (ShardAssignment.of(register).equals(seen)) {
                        claim(shard, register.version(), seen, tries);
                    } else {
                        decide(shard, register, tries + 1);
                    }
                });
            case HELD -> fail(shard, "its owner can't be reached, but still holds a lease");
            case UNKNOWN -> fail(shard, describeAuthorityOutage());
        }
    }

    private void claim(Shard shard, long version, ShardAssignment assignment, int tries) {
        if (!lease.isHeld()) {
            fail(shard, describeAuthorityOutage());
            return;
        }
        var obstacle = protocol.claimObstacle(assignment);
        if (obstacle.isPresent()) {
            fail(shard, obstacle.get());
            return;
        }
        var next = protocol.nextAssignment(shard, assignment);
        registers.change(ShardAssignment.register(shard), version, next.toBytes(), register -> {
            if (register == null) {
                fail(shard, describeAuthorityOutage());
            } else if (!register.holds(next.toBytes())) {
                decide(shard, register, tries + 1);
            } else if (next.leaseTerm() != lease.term() || !lease.isHeld() || owned.isStopped()) {
                fail(shard, "this node's lease has expired");
            } else {
                owned.beforeTaking(shard, assignment);
                owned.startEpoch(protocol.newPrimary(shard, next), next, register.version());
            }
        });
    }

    private void fail(Shard shard, String reason) {
        lookups.complete(shard, new ShardOwner.Unavailable(reason));
    }

    private String describeAuthorityOutage() {
        long seconds = lease.nanosSinceExpiry() / 1_000_000_000;
        var node = network.ownName() + (seconds == 0 ? "" : " for " + seconds + " s");
        return network.hasFounders()
                ? "no majority of the founders answers " + node + ". Start the founders that are down, or repair the"
                        + " network between them. Actors then resume automatically"
                : "the authority does not answer " + node + ". With a shared journal that is the database, and health()"
                        + " has its latest error. Actors resume automatically when it is available";
    }
}
