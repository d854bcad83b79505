package dev.casty.cluster.ownership;

import dev.casty.cluster.lease.LeaseMonitor;
import dev.casty.cluster.lease.LocalLease;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.transport.Loop;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The entry point to shard ownership on one node. It runs the periodic checks of this package, and starts and stops
 * them. {@link ShardOwnerResolver} looks up and claims shards, {@link ShardLifecycle} manages the claimed ones, and the
 * {@link OwnershipProtocol} performs the steps that depend on the kind of storage.
 *
 * <p>Runs on the loop unless noted otherwise.
 */
public final class OwnershipService {
    /** The interval at which retries and timeouts are checked. */
    private static final long TICK_NANOS = 100_000_000;

    private static final Logger LOG = LoggerFactory.getLogger(OwnershipService.class);
    private static final int CHECKS_PER_LEASE = 8;

    private final OwnershipProtocol protocol;
    private final ShardLifecycle owned;
    private final Loop loop;
    private final OwnershipSettings settings;
    private final StoreNetwork network;
    private final StartupHold hold;
    private final LocalLease lease;
    private final RosterTracker roster;
    private final LeaseMonitor monitor;
    private final ShardOwnerResolver resolver;
    private final Rebalancer rebalancer;
    private final ShardDrain drain;
    private final UnreachableOwners unreachable;
    private final OwnershipAdmission admission;

    /** Whether this node is leaving, and therefore takes no shards. */
    private boolean leaving;

    public OwnershipService(OwnershipProtocol protocol) {
        this.protocol = protocol;
        owned = protocol.shards();
        var context = owned.context();
        loop = context.loop();
        settings = context.settings();
        network = context.network();
        hold = context.hold();
        lease = owned.lease();
        roster = owned.roster();
        monitor = new LeaseMonitor(context.registers(), loop, settings.leaseNanos());
        var peers = new RunningPeers();
        admission = new OwnershipAdmission(context, peers, protocol.sharesJournal());
        roster.admitIf(admission::admits);
        resolver = new ShardOwnerResolver(protocol, monitor, admission);
        if (hold.isPermanent()) {
            resolver.leave();
        }
        rebalancer = new Rebalancer(protocol);
        drain = new ShardDrain(loop, roster, rebalancer, protocol.drain());
        unreachable = new UnreachableOwners(owned, peers, protocol.sharesJournal());
    }

    // ---- lifecycle

    /** Acquires the lease and starts the periodic checks. Call once, after the journal is known not to be stale. */
    public void start() {
        owned.start();
        tick();
        check();
    }

    /**
     * Replaces {@link #start} if the journal is stale or the hold permanent: the node takes no shards, but still looks
     * up owners.
     */
    public void startWithoutOwning() {
        resolver.leave();
        pollRoster();
    }

    private void pollRoster() {
        if (!owned.isStopped()) {
            roster.refresh(() -> loop.schedule(settings.leaseNanos(), this::pollRoster));
        }
    }

    private void tick() {
        if (!owned.isStopped()) {
            protocol.tick();
            loop.schedule(TICK_NANOS, this::tick);
        }
    }

    private void check() {
        if (!owned.isStopped() && !leaving) {
            roster.check();
            rebalancer.check();
            if (!hold.isHeld()) {
                protocol.claimIdleShards(resolver::find);
                owned.unavailable().check(shard -> resolver.find(shard, owner -> {}));
            }
            if (!network.hasFounders()) {
                unreachable.check(); // A node that reaches the founders reaches every other such node through them.
            }
            protocol.updateStatus(owned.unavailable().shards());
            loop.schedule(settings.leaseNanos() / CHECKS_PER_LEASE, this::check);
        }
    }

    /** Returns the shards that this node owns, and their lease. */
    public ShardLifecycle shards() {
        return owned;
    }

    public OwnedShardTable table() {
        return owned.table();
    }

    public LocalLease lease() {
        return lease;
    }

    public RosterTracker roster() {
        return roster;
    }

    /**
     * Hands over all shards and states, gives up the lease and stops. Call once.
     *
     * @param onDelisted runs as soon as this node has left the roster
     */
    public void leave(Runnable onDelisted, Runnable onLeft) {
        leaving = true;
        resolver.leave();
        drain.start(
                onDelisted,
                () -> lease.release(() -> {
                    stop();
                    onLeft.run();
                }));
    }

    /** Stops without a handover, but gives up the lease so that other nodes need not wait for it to expire. */
    public void abandon(Runnable abandoned) {
        stop();
        lease.release(abandoned);
    }

    /** Describes what the cluster may lack if this node stops before its handover is complete. */
    public List<String> describeUnfinished() {
        return drain.describeUnfinished(owned.table().all().keySet());
    }

    /** Returns the loop time at which the handover last made progress. Thread-safe. */
    public long handoverProgressAt() {
        return drain.progressAt();
    }

    /** Stops immediately. */
    public void stop() {
        owned.stop();
    }

    /** Returns why some actors don't answer on this node, although it may hold its lease. Thread-safe. */
    public List<ServiceGap> serviceGaps() {
        return Stream.concat(unreachable.gap().stream(), owned.unavailable().gap().stream())
                .toList();
    }

    /** See {@link OwnershipAdmission#needsRestart}. */
    public boolean needsRestart() {
        return admission.needsRestart();
    }

    /** Returns whether this node knows which of the nodes on the roster it can reach. */
    boolean hasSurveyedPeers() {
        return unreachable.isDecided();
    }

    /** Returns the most recent moves of shards to and from this node, oldest first. */
    public List<LoggedChange> moves() {
        return owned.log().moves();
    }

    // ---- owner lookup

    /** Finds a shard's owner, and claims the shard if it has none and this node is next in line. */
    public void find(Shard shard, Consumer<ShardOwner> callback) {
        if (hold.isPermanent()) {
            findElsewhere(shard, callback);
        } else if (hold.isHeld()) {
            roster.refresh(() -> findWithCurrentRoster(shard, callback));
        } else {
            resolver.find(shard, callback);
        }
    }

    /**
     * This node reads the roster only once per lease, so a failure may mean that it knows none of the current owners.
     */
    private void findElsewhere(Shard shard, Consumer<ShardOwner> callback) {
        resolver.find(shard, owner -> {
            if (owner instanceof ShardOwner.Unavailable) {
                roster.refresh(() -> {});
            }
            callback.accept(owner);
        });
    }

    /** The starting application may itself be waiting for the shard, so the hold must not keep it unavailable. */
    private void findWithCurrentRoster(Shard shard, Consumer<ShardOwner> callback) {
        if (hold.isHeld() && !hold.isPermanent() && !roster.canDoWithoutThisNode(shard)) {
            LOG.info(
                    "{} starts to own shards before its application is ready, because it is needed for {}",
                    network.ownName(),
                    shard);
            hold.release();
        }
        resolver.find(shard, callback);
    }

    /** Returns whether this node still leaves all shards to other nodes. Thread-safe. */
    public boolean isHeld() {
        return hold.isHeld();
    }

    /**
     * Handles another node's request to take a shard, or to move its states because that node is leaving. Reports the
     * resulting owner.
     */
    public void takeAndRebalance(Shard shard, Consumer<ShardOwner> callback) {
        roster.refresh(() -> findWithCurrentRoster(shard, owner -> {
            if (!leaving) {
                rebalancer.rebalance(shard);
            }
            callback.accept(owner);
        }));
    }

    /** Watches a suspected node's lease, so that it is already revoked when the node is declared dead. */
    public void suspected(long other) {
        if (roster.watches(other)) {
            monitor.revokeCurrentIfExpired(other);
        }
    }
}
