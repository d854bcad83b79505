package dev.casty.cluster.replicated.ownership;

import dev.casty.cluster.lease.StoreGeneration;
import dev.casty.cluster.ownership.OwnedShard;
import dev.casty.cluster.ownership.OwnedShardTable;
import dev.casty.cluster.ownership.OwnershipContext;
import dev.casty.cluster.ownership.OwnershipProtocol;
import dev.casty.cluster.ownership.OwnershipService;
import dev.casty.cluster.ownership.ServiceGap;
import dev.casty.cluster.ownership.ShardAssignment;
import dev.casty.cluster.ownership.ShardFinder;
import dev.casty.cluster.ownership.ShardLifecycle;
import dev.casty.cluster.ownership.StoreDrain;
import dev.casty.cluster.replicated.quorum.BackupReplica;
import dev.casty.cluster.replicated.quorum.QuorumPrimary;
import dev.casty.cluster.replicated.quorum.ReplicaStore;
import dev.casty.cluster.replicated.quorum.ReplicaTraffic;
import dev.casty.cluster.replicated.quorum.ReplicationMessage;
import dev.casty.cluster.shard.Shard;
import dev.casty.inspect.ClusterReport.Replica;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shard ownership with replicas. A new owner starts serving when a quorum of the replicas rejects older epochs and is
 * up to date, and the shard's register records that. This class connects each {@link QuorumPrimary} and the node's
 * {@link BackupReplica} to the registers and to the other nodes. Runs on the loop unless noted otherwise.
 */
public final class QuorumOwnership implements OwnershipProtocol, QuorumPrimary.Effects {
    private static final Logger LOG = LoggerFactory.getLogger(OwnershipService.class);

    private final OwnershipContext context;
    private final ReplicaStore store;
    private final ReplicaTransport transport;
    private final ShardLifecycle shards;
    private final OwnedShardTable table;
    private final BackupReplica backup;
    private final ReplicaTraffic traffic;
    private final ReplicaPlacement placement;
    private final ReplicaDrain drain;
    private final IdleShardRepair idle;
    private final UnderReplicationMonitor missing;
    private final ZoneMajorityMonitor zones;
    private final ReplicationLagTracker progress;
    private volatile boolean storesUnavailableShards;

    public QuorumOwnership(
            OwnershipContext context, ReplicaStore store, StoreGeneration generation, ReplicaTransport transport) {
        this.context = context;
        this.store = store;
        this.transport = transport;
        shards = new ShardLifecycle(context, generation, new ReplicaMoveFormat(store));
        table = shards.table();
        backup = new BackupReplica(store);
        traffic = new ReplicaTraffic(transport);
        placement = new ReplicaPlacement(this, shards);
        drain = new ReplicaDrain(shards, store);
        idle = new IdleShardRepair(shards.roster(), store);
        missing = new UnderReplicationMonitor(store, context.network(), LOG);
        zones = new ZoneMajorityMonitor(shards.roster(), context.loop());
        progress = new ReplicationLagTracker(context.network());
    }

    /** Returns the primary of a shard. All of them come from {@link #newPrimary}. */
    static QuorumPrimary primaryOf(OwnedShard owned) {
        return (QuorumPrimary) owned.primary();
    }

    @Override
    public boolean sharesJournal() {
        return false;
    }

    @Override
    public ShardLifecycle shards() {
        return shards;
    }

    // ---- taking a shard

    @Override
    public void claimIdleShards(ShardFinder finder) {
        idle.check(finder);
    }

    @Override
    public ShardAssignment nextAssignment(Shard shard, ShardAssignment current) {
        return current.reassign(context.self(), shards.lease().term(), placement.nextReplicas(shard, current));
    }

    @Override
    public QuorumPrimary newPrimary(Shard shard, ShardAssignment assignment) {
        var replicaSet = new QuorumPrimary.ReplicaSet(
                context.self(), assignment.replicas(), assignment.previousReplicas(), assignment.baseline());
        return new QuorumPrimary(shard, assignment.epoch(), replicaSet, store, traffic, this);
    }

    @Override
    public void synced(QuorumPrimary primary) {
        var owned = table.get(primary);
        if (owned == null) {
            return;
        }
        var next = owned.assignment().open(primary.baseline());
        shards.record(owned, next, register -> {
            if (!table.contains(owned) || primary.isClosed()) {
                return;
            }
            if (register == null) {
                synced(primary);
            } else if (register.holds(next.toBytes())) {
                owned.update(next, register.version());
                shards.open(primary);
            } else {
                primary.close(ShardLifecycle.OWNED_ELSEWHERE);
            }
        });
    }

    @Override
    public void tick() {
        for (var each : List.copyOf(table.all().values())) {
            if (primaryOf(each).isBusy()) {
                primaryOf(each).tick(context.settings().writeTimeoutNanos());
                if (shards.checkOpenTimeout(each)
                        && !primaryOf(each).isTransferring(context.settings().writeTimeoutNanos())) {
                    placement.replaceUnresponsive(each);
                }
            }
        }
    }

    // ---- moving and losing shards

    @Override
    public boolean moveStates(OwnedShard shard, List<Long> stores) {
        return placement.moveReplicas(shard, stores);
    }

    @Override
    public boolean hasCurrentStates(long other, OwnedShard shard) {
        return shard.assignment().replicas().contains(other) && primaryOf(shard).isSynced(other);
    }

    @Override
    public StoreDrain drain() {
        return drain;
    }

    @Override
    public void closed(QuorumPrimary primary, String reason) {
        shards.onClosed(primary, reason);
    }

    // ---- messages between nodes

    /** Dispatches a replication request to the backup, or a response to the shard's primary. */
    public void received(long from, ReplicationMessage message) {
        switch (message) {
            // The owner has underestimated the states, and will retry.
            case ReplicationMessage.Fetch fetch
            when transport.isCongested(from, store.bytes(fetch.shard(), fetch.key()), store.bytesBeingRead()) -> {}
            case ReplicationMessage.Request request -> {
                if (shards.hasStarted() && drain.admits(request.shard(), request.epoch())) {
                    backup.received(request, response -> transport.send(from, response));
                }
            }
            case ReplicationMessage.Response response -> {
                var owned = table.get(response.shard());
                if (owned != null) {
                    primaryOf(owned).received(from, response);
                }
            }
        }
    }

    /** Called when a store's node becomes reachable. */
    public void reachable(long other) {
        List.copyOf(table.all().values()).forEach(each -> primaryOf(each).reachable(other));
    }

    @Override
    public void send(long to, ReplicationMessage message) {
        if (message instanceof ReplicationMessage.Write) {
            progress.recordSent(to);
        }
        transport.send(to, message);
    }

    @Override
    public String nameOf(long other) {
        return context.network().nameOf(other);
    }

    @Override
    public long nanoTime() {
        return context.loop().nanoTime();
    }

    @Override
    public void tombstonePurged(String key) {
        context.actors().tombstonePurged(key);
    }

    // ---- reports

    @Override
    public void updateStatus(Set<Shard> unavailable) {
        missing.check(table.all());
        zones.check(table.all().values(), idle.isPending());
        storesUnavailableShards = unavailable.stream().anyMatch(each -> store.size(each) > 0);
        progress.update(table.all());
    }

    /** Returns the warning that one zone holds a majority of a shard. Thread-safe. */
    public Optional<ServiceGap> zoneWarning() {
        return zones.warning();
    }

    /** Reports whether this node should hold a replica of a shard, or may still do so because it has yet to move. */
    public CompletionStage<Boolean> holds(Shard shard) {
        var result = new CompletableFuture<Boolean>();
        if (shards.roster().placementOf(shard).contains(context.self())) {
            result.complete(true);
        } else {
            context.registers()
                    .read(
                            ShardAssignment.register(shard),
                            register -> result.complete(register == null
                                    || !ReplicaCleanup.hasMovedAway(
                                            shard, ShardAssignment.of(register), context.self(), store)));
        }
        return result;
    }

    public ReplicationReport report() {
        return new ReplicationReport(
                table.all().keySet().stream().mapToLong(store::size).sum(),
                store.shards().stream().mapToLong(store::size).sum(),
                missing.report(table.all()),
                progress());
    }

    /**
     * Returns the number of replicas that this node's actors lacked at the last check. If that is zero, but the node
     * has no lease or stores shards that are unavailable, the number is unknown and this returns NaN. Thread-safe.
     */
    public double missingReplicas() {
        long known = missing.count();
        return known == 0 && (!shards.lease().isHeld() || storesUnavailableShards) ? Double.NaN : known;
    }

    /** Returns the replication progress at the last check, sorted by node name. Thread-safe. */
    public List<Replica> progress() {
        return progress.snapshot();
    }

    /** See {@link ReplicaCleanup#run}. */
    public CompletableFuture<String> prepareScrub() {
        return new ReplicaCleanup(shards, store, () -> missing.report(table.all())).run();
    }
}
