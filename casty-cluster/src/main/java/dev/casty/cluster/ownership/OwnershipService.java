package dev.casty.cluster.ownership;

import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.lease.GenerationMonitor;
import dev.casty.cluster.lease.LeaseMonitor;
import dev.casty.cluster.lease.LocalLease;
import dev.casty.cluster.lease.RegisterClient;
import dev.casty.cluster.lease.StoreGeneration;
import dev.casty.cluster.quorum.BackupReplica;
import dev.casty.cluster.quorum.ReplicaStore;
import dev.casty.cluster.quorum.ReplicationMessage;
import dev.casty.cluster.quorum.Shard;
import dev.casty.cluster.quorum.ShardPrimary;
import dev.casty.cluster.quorum.SharedStateStore;
import dev.casty.cluster.transport.Loop;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The entry point to shard ownership on one node. It wires the parts of this package together, runs their periodic
 * checks, and starts and stops them. {@link ShardOwnerResolver} looks up and claims shards, and {@link ShardLifecycle} manages
 * the claimed ones.
 *
 * <p>Runs on the loop unless noted otherwise.
 */
public final class OwnershipService implements LocalLease.Listener {
    /** The interval at which retries and timeouts are checked. */
    private static final long TICK_NANOS = 100_000_000;

    private static final Logger LOG = LoggerFactory.getLogger(OwnershipService.class);
    private static final int CHECKS_PER_LEASE = 8;

    private final Loop loop;
    private final ReplicaStore store;
    private final BackupReplica backup;
    private final OwnershipSettings settings;
    private final StoreNetwork network;
    private final LocalLease lease;
    private final LeaseMonitor monitor;
    private final GenerationMonitor generations;
    private final Runnable commitsLost;
    private final StartupHold hold;
    private final RosterTracker roster;
    private final ShardLifecycle owned;
    private final ShardOwnerResolver resolver;
    private final Rebalancer rebalancer;
    private final ShardDrain drain;
    private final IdleShardRepair idle;
    /** Null unless the cluster uses a shared journal. */
    private final @Nullable SharedShardClaimer sharedShards;

    private final UnavailableShards unavailable;
    private final UnreachableOwners unreachable;
    private final OwnershipLog log;
    private final UnderReplicationMonitor missing;
    private final ReplicationLagTracker progress;
    /** Whether this node is leaving, and therefore takes no shards. */
    private boolean leaving;

    private boolean started;
    private volatile boolean storesUnavailableShards;

    /**
     * Creates the service for the node with the storage ID {@code self}.
     *
     * @param shared the states in the shared journal, or null if each node has its own journal
     * @param commitsLost called on the loop when the shared journal may have lost commits
     */
    public OwnershipService(
            long self,
            Authority authority,
            Loop loop,
            ReplicaStore store,
            StoreGeneration storeGeneration,
            OwnershipSettings settings,
            StoreNetwork network,
            ShardActors actors,
            @Nullable SharedStateStore shared,
            Runnable commitsLost,
            StartupHold hold) {
        this.hold = hold;
        this.commitsLost = commitsLost;
        this.loop = loop;
        this.store = store;
        this.settings = settings;
        this.network = network;
        backup = new BackupReplica(store);
        generations = shared == null
                ? GenerationMonitor.constant(loop)
                : new GenerationMonitor(shared::generation, loop, settings.leaseNanos());
        var registers = new RegisterClient(authority, loop, generations);
        lease = new LocalLease(self, registers, loop, settings.leaseNanos(), storeGeneration, this);
        monitor = new LeaseMonitor(registers, loop, settings.leaseNanos());
        roster = new RosterTracker(self, registers, loop, settings, network, hold);
        log = new OwnershipLog(store, network, loop, LOG::info);
        missing = new UnderReplicationMonitor(store, network, LOG::warn);
        progress = new ReplicationLagTracker(network);
        var policy = new NextOwnerPolicy(self, roster, network);
        unavailable = new UnavailableShards(loop, settings);
        var lookups = new PendingOwnerLookups(unavailable::onLookup);
        owned = new ShardLifecycle(
                self, registers, loop, store, settings, network, actors, lease, roster, shared, lookups, log, progress);
        resolver =
                new ShardOwnerResolver(self, registers, lease, monitor, generations, policy, network, owned, lookups);
        rebalancer = new Rebalancer(self, owned, roster, network, actors);
        var table = owned.table();
        drain = new ShardDrain(
                loop,
                roster,
                rebalancer,
                new ReplicaDrain(self, registers, roster, policy, network, table.all()::containsKey));
        unreachable = new UnreachableOwners(
                self, registers, loop, roster, network, table, shared != null, settings.leaseNanos());
        idle = new IdleShardRepair(resolver, roster, store);
        sharedShards = shared == null ? null : new SharedShardClaimer(resolver, table, self, roster, policy, network);
    }

    /** Returns whether a register holds the assignment of a shard. */
    public static boolean isShardRegister(String register) {
        return register.startsWith(ShardAssignment.REGISTER_PREFIX);
    }

    // ---- lifecycle

    /** Acquires the lease and starts the periodic checks. Call once, after the journal is known not to be stale. */
    public void start() {
        started = true;
        lease.acquire();
        tick();
        check();
    }

    /** Replaces {@link #start} if the journal is stale: the node takes no shards, but still looks up owners. */
    public void startWithoutOwning() {
        resolver.leave();
        pollRoster();
    }

    private void pollRoster() {
        if (!owned.isStopped()) {
            roster.refresh(() -> loop.schedule(settings.leaseNanos(), this::pollRoster));
        }
    }

    /** Uses the initial founders as the first roster. */
    public void bootstrapped(List<Long> stores) {
        roster.bootstrapped(stores);
    }

    private void tick() {
        if (!owned.isStopped()) {
            if (generations.advance()) {
                recoverFromLostCommits();
            }
            owned.tick();
            loop.schedule(TICK_NANOS, this::tick);
        }
    }

    /** Stops the actors, which are already unable to write or reply, and acquires a new lease. */
    private void recoverFromLostCommits() {
        LOG.warn(
                "{}: the shared journal may have lost commits, as after a failover to a lagging standby or a restore."
                        + " This node's actors discard their state and recover from the journal (generation {})."
                        + " Reconcile the lost changes with external systems",
                network.ownName(),
                generations.generation());
        owned.table().closeAll("the shared journal may have lost commits");
        commitsLost.run();
        lease.acquire();
        if (sharedShards != null) {
            // By then every node can take shards again, including those that notice the loss one renewal later.
            long delay = LeaseMonitor.expiryNanos(settings.leaseNanos()) + settings.leaseNanos() / 2;
            loop.schedule(delay, sharedShards::checkAllSoon);
        }
    }

    private void check() {
        if (!owned.isStopped() && !leaving) {
            roster.check();
            rebalancer.check();
            if (!hold.isHeld()) {
                idle.check();
                unavailable.check(shard -> resolver.find(shard, owner -> {}));
                if (sharedShards != null) {
                    sharedShards.check();
                }
            }
            if (!network.hasFounders()) {
                unreachable.check(); // A node that reaches the founders reaches every other such node through them.
            }
            missing.check(owned.table().all());
            storesUnavailableShards = unavailable.shards().stream().anyMatch(each -> store.size(each) > 0);
            progress.update(owned.table().all());
            loop.schedule(settings.leaseNanos() / CHECKS_PER_LEASE, this::check);
        }
    }

    @Override
    public void leaseAcquired() {
        roster.check();
    }

    @Override
    public void leaseLost() {
        owned.table().closeAll("its lease has expired");
    }

    /**
     * Hands over all shards and replicas, gives up the lease and stops. Call once.
     *
     * @param onDelisted runs as soon as this node has left the roster
     */
    public void leave(Runnable onDelisted, Runnable onLeft) {
        leaving = true;
        resolver.leave();
        drain.start(
                store,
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

    /** Returns the time since the lease expired, or 0 if it is valid or was never held. Thread-safe. */
    public long nanosSinceLeaseExpiry() {
        return lease.nanosSinceExpiry();
    }

    /** Returns whether this process has ever held its lease. Thread-safe. */
    public boolean hasHeldLease() {
        return lease.wasHeld();
    }

    /** Returns why some actors don't answer on this node, although it may hold its lease. Thread-safe. */
    public List<ServiceGap> serviceGaps() {
        return Stream.concat(unreachable.gap().stream(), unavailable.gap().stream())
                .toList();
    }

    /** Returns whether this node knows which of the nodes on the roster it can reach. */
    public boolean hasSurveyedPeers() {
        return unreachable.isDecided();
    }

    public OwnershipReport report() {
        var table = owned.table().all();
        return new OwnershipReport(
                table.keySet().stream().mapToLong(store::size).sum(),
                store.shards().stream().mapToLong(store::size).sum(),
                missing.report(table),
                log.moves());
    }

    /** Returns whether a store is on the roster. A store that is leaving is not. */
    public boolean isOnRoster(long other) {
        return roster.roster().stores().contains(other);
    }

    /** Reads the roster again, and reports whether that has succeeded. Also works after leaving. */
    public void refreshRoster(Consumer<Boolean> callback) {
        roster.tryRefresh(callback);
    }

    /** Returns whether this node's store is still waiting to be added to the roster. */
    public boolean isJoiningRoster() {
        return roster.needsAdding();
    }

    public int rosterSize() {
        return roster.roster().stores().size();
    }

    // ---- messages between nodes

    /** Dispatches a replication request to the backup, or a response to the shard's primary. */
    public void received(long from, ReplicationMessage message) {
        switch (message) {
            // The owner has underestimated the states, or is of a version that requests all at once. It will retry.
            case ReplicationMessage.Fetch any when network.isCongested(from, store.bytesBeingRead()) -> {}
            case ReplicationMessage.Request request -> {
                boolean isNewToDrain = leaving && request.epoch() > store.epoch(request.shard());
                if (started && (!isNewToDrain || drain.admitNewEpoch(request.shard()))) {
                    backup.received(request, response -> network.send(from, response));
                }
            }
            case ReplicationMessage.Response response -> owned.received(from, response);
        }
    }

    /** Called when a store's node becomes reachable. */
    public void reachable(long other) {
        owned.reachable(other);
    }

    // ---- owner lookup

    /** Finds a shard's owner, and claims the shard if it has none and this node is next in line. */
    public void find(Shard shard, Consumer<ShardOwner> callback) {
        if (hold.isHeld()) {
            roster.refresh(() -> findWithCurrentRoster(shard, callback));
        } else {
            resolver.find(shard, callback);
        }
    }

    /** The starting application may itself be waiting for the shard, so the hold must not keep it unavailable. */
    private void findWithCurrentRoster(Shard shard, Consumer<ShardOwner> callback) {
        if (hold.isHeld() && !roster.canDoWithoutThisNode(shard)) {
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
     * Handles another node's request to take a shard, or to re-replicate it because that node is leaving. Reports the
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

    // ---- owned shards: any thread

    /** See {@link OwnedShardTable#ownershipToken}. */
    public @Nullable Object ownershipToken(Shard shard) {
        return owned.table().ownershipToken(shard);
    }

    /** Returns the epoch in which this node owns a shard, or 0 if it doesn't. */
    public long epoch(Shard shard) {
        return owned.table().epoch(shard);
    }

    /** Returns the primary that serves a shard's reads and writes, or null if this node doesn't own it. */
    public @Nullable ShardPrimary primary(Shard shard) {
        return owned.table().primary(shard);
    }

    /** Returns the ranges of the shared journal that this node currently owns. */
    public Set<Integer> ownedRanges() {
        return owned.table().ranges();
    }

    public int ownedShardCount() {
        return owned.table().all().size();
    }

    /**
     * Returns the number of replicas that this node's actors lacked at the last check. If that is zero, but the node
     * has no lease or stores shards that are unavailable, the number is unknown and this returns NaN.
     */
    public double missingReplicas() {
        long known = missing.count();
        boolean isUnknown = sharedShards == null && (!lease.isHeld() || storesUnavailableShards);
        return known == 0 && isUnknown ? Double.NaN : known;
    }

    /** Returns the replication progress at the last check, by node name. */
    public Map<String, ReplicationLagTracker.Progress> replicationProgress() {
        return progress.snapshot();
    }

    /** Returns the time until the lease expires unless it is renewed. */
    public long leaseNanosLeft() {
        return lease.nanosLeft();
    }
}
