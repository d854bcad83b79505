package dev.casty.cluster.sharedjournal;

import dev.casty.cluster.lease.GenerationMonitor;
import dev.casty.cluster.lease.LeaseMonitor;
import dev.casty.cluster.lease.StoreGeneration;
import dev.casty.cluster.ownership.OwnershipContext;
import dev.casty.cluster.ownership.OwnershipProtocol;
import dev.casty.cluster.ownership.OwnershipService;
import dev.casty.cluster.ownership.ShardAssignment;
import dev.casty.cluster.ownership.ShardFinder;
import dev.casty.cluster.ownership.ShardLifecycle;
import dev.casty.cluster.shard.Shard;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shard ownership in a shared journal. Every node can reach every state, so nothing moves with a shard: a new owner
 * only has its {@link FencedPrimary} fence off the earlier ones. If the journal loses commits, the node gives up all
 * its shards. Runs on the loop.
 */
final class FencedOwnership implements OwnershipProtocol, FencedPrimary.Effects {
    private static final Logger LOG = LoggerFactory.getLogger(OwnershipService.class);

    private final OwnershipContext context;
    private final SharedStateStore states;
    private final GenerationMonitor generations;
    private final Runnable onCommitsLost;
    private final ShardLifecycle shards;
    private final SharedShardClaimer claimer;

    /**
     * Creates the protocol for one node.
     *
     * @param onCommitsLost called when the journal may have lost commits
     */
    FencedOwnership(
            OwnershipContext context, SharedStateStore states, GenerationMonitor generations, Runnable onCommitsLost) {
        this.context = context;
        this.states = states;
        this.generations = generations;
        this.onCommitsLost = onCommitsLost;
        shards = new ShardLifecycle(context, StoreGeneration.NONE, FencedOwnership::describe);
        claimer = new SharedShardClaimer(shards);
    }

    private static Optional<String> describe(List<Shard> moved, String circumstances) {
        return Optional.of("the actors of " + moved.size() + " shards " + circumstances + " (the cluster has "
                + Shard.allShared().size() + ")");
    }

    @Override
    public boolean sharesJournal() {
        return true;
    }

    @Override
    public ShardLifecycle shards() {
        return shards;
    }

    // ---- taking a shard

    @Override
    public void claimIdleShards(ShardFinder finder) {
        claimer.check(finder);
    }

    @Override
    public Optional<String> claimObstacle(ShardAssignment current) {
        return generations.mayHaveLostOwner(current.epoch())
                ? Optional.of("the shared journal may have lost commits, and earlier leases have not expired yet")
                : Optional.empty();
    }

    @Override
    public ShardAssignment nextAssignment(Shard shard, ShardAssignment current) {
        return current.reassignShared(context.self(), shards.lease().term(), generations.generation());
    }

    @Override
    public FencedPrimary newPrimary(Shard shard, ShardAssignment assignment) {
        return new FencedPrimary(shard, assignment.epoch(), states, context.loop(), this);
    }

    /** The assignment is already marked as opened, because there is nothing to catch up on. */
    @Override
    public void fenced(FencedPrimary primary) {
        if (shards.table().get(primary) != null) {
            shards.open(primary);
        }
    }

    /**
     * If the register still names this node, no other node has taken the shard, and the journal's epoch predates the
     * registers (they may have been lost). The owner then continues above that epoch.
     */
    @Override
    public void superseded(FencedPrimary primary, long newestEpoch) {
        var owned = shards.table().get(primary);
        if (owned == null) {
            return;
        }
        var next = owned.assignment().afterEpoch(newestEpoch);
        shards.record(owned, next, register -> {
            if (!shards.table().contains(owned) || primary.isClosed()) {
                return;
            }
            if (register != null
                    && register.holds(next.toBytes())
                    && shards.lease().isHeld()) {
                shards.startEpoch(newPrimary(owned.shard(), next), next, register.version());
            } else {
                primary.close(ShardLifecycle.OWNED_ELSEWHERE);
            }
        });
    }

    // ---- losing shards

    @Override
    public void closed(FencedPrimary primary, String reason) {
        shards.onClosed(primary, reason);
    }

    @Override
    public void tick() {
        if (generations.advance()) {
            recoverFromLostCommits();
        }
        List.copyOf(shards.table().all().values()).forEach(shards::checkOpenTimeout);
    }

    /** Stops the actors, which are already unable to write or reply, and acquires a new lease. */
    private void recoverFromLostCommits() {
        LOG.warn(
                "{}: the shared journal may have lost commits, as after a failover to a lagging standby or a restore."
                        + " This node's actors discard their state and recover from the journal (generation {})."
                        + " Reconcile the lost changes with external systems",
                context.network().ownName(),
                generations.generation());
        shards.table().closeAll("the shared journal may have lost commits");
        onCommitsLost.run();
        shards.lease().acquire();
        // By then every node can take shards again, including those that notice the loss one renewal later.
        long leaseNanos = context.settings().leaseNanos();
        context.loop().schedule(LeaseMonitor.expiryNanos(leaseNanos) + leaseNanos / 2, claimer::checkAllSoon);
    }
}
