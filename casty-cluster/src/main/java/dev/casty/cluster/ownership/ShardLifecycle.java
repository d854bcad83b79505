package dev.casty.cluster.ownership;

import dev.casty.cluster.lease.LocalLease;
import dev.casty.cluster.lease.RegisterClient;
import dev.casty.cluster.quorum.FencedPrimary;
import dev.casty.cluster.quorum.QuorumPrimary;
import dev.casty.cluster.quorum.ReplicaStore;
import dev.casty.cluster.quorum.ReplicaTraffic;
import dev.casty.cluster.quorum.ReplicationMessage;
import dev.casty.cluster.quorum.Shard;
import dev.casty.cluster.quorum.ShardPrimary;
import dev.casty.cluster.quorum.SharedStateStore;
import dev.casty.cluster.transport.Loop;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Opens, reconfigures and releases the shards that are assigned to this node. Each step takes effect for other nodes
 * only once it is recorded in the shard's register.
 *
 * <p>A new owner uses the next epoch, and starts serving when a quorum of the replicas, or the shared journal, rejects
 * older epochs. Runs on the loop.
 */
final class ShardLifecycle implements QuorumPrimary.Effects, FencedPrimary.Effects {
    private static final String OWNED_ELSEWHERE = "another node owns it";
    private static final String HANDED_OVER = "its node has handed it over";

    private final long self;
    private final RegisterClient registers;
    private final Loop loop;
    private final ReplicaStore store;
    private final OwnershipSettings settings;
    private final StoreNetwork network;
    private final ShardActors actors;
    private final LocalLease lease;
    private final RosterTracker roster;
    /** Null unless the cluster uses a shared journal. */
    private final @Nullable SharedStateStore shared;

    private final PendingOwnerLookups lookups;
    private final OwnershipLog log;
    private final ReplicationLagTracker progress;
    private final OwnedShardTable table;
    private final ReplicaTraffic traffic = new ReplicaTraffic();
    /** The previous owners of the shards that this node is opening. */
    private final Map<Shard, Long> previousOwners = new HashMap<>();

    private boolean stopped;

    ShardLifecycle(
            long self,
            RegisterClient registers,
            Loop loop,
            ReplicaStore store,
            OwnershipSettings settings,
            StoreNetwork network,
            ShardActors actors,
            LocalLease lease,
            RosterTracker roster,
            @Nullable SharedStateStore shared,
            PendingOwnerLookups lookups,
            OwnershipLog log,
            ReplicationLagTracker progress) {
        this.self = self;
        this.registers = registers;
        this.loop = loop;
        this.store = store;
        this.settings = settings;
        this.network = network;
        this.actors = actors;
        this.lease = lease;
        this.roster = roster;
        this.shared = shared;
        this.lookups = lookups;
        this.log = log;
        this.progress = progress;
        table = new OwnedShardTable(lease);
    }

    OwnedShardTable table() {
        return table;
    }

    /** Closes all shards and stops renewing the lease. */
    void stop() {
        stopped = true;
        lease.stop();
        table.closeAll("its node is shutting down");
    }

    boolean isStopped() {
        return stopped;
    }

    // ---- opening

    /** Starts opening a shard whose register now names this node as the owner. */
    void take(Shard shard, ShardAssignment previous, ShardAssignment assignment, long version) {
        actors.beforeTaking(shard);
        if (!previous.equals(ShardAssignment.NONE)) {
            previousOwners.put(shard, previous.owner());
        }
        startPrimary(shard, assignment, version, null);
    }

    private void startPrimary(
            Shard shard, ShardAssignment assignment, long version, @Nullable QuorumPrimary predecessor) {
        var owner = shared != null && shard.isShared()
                ? new FencedPrimary(shard, assignment.epoch(), self, shared, loop, this)
                : newQuorumPrimary(shard, assignment, predecessor);
        table.put(new OwnedShard(owner, assignment, version, loop.nanoTime()));
        owner.start();
    }

    private QuorumPrimary newQuorumPrimary(
            Shard shard, ShardAssignment assignment, @Nullable QuorumPrimary predecessor) {
        var replicaSet = new QuorumPrimary.ReplicaSet(
                self, assignment.replicas(), assignment.previousReplicas(), assignment.baseline());
        var primary = new QuorumPrimary(shard, assignment.epoch(), replicaSet, store, traffic, this);
        if (predecessor != null) {
            primary.takeOverFrom(predecessor);
        }
        return primary;
    }

    @Override
    public void synced(QuorumPrimary primary) {
        var owned = table.get(primary);
        if (owned == null) {
            return;
        }
        var next = owned.assignment.open(primary.baseline());
        registers.change(ShardAssignment.register(primary.shard()), owned.version, next.toBytes(), register -> {
            if (!table.contains(owned) || primary.isClosed()) {
                return;
            }
            if (register == null) {
                synced(primary);
            } else if (register.holds(next.toBytes())) {
                owned.assignment = next;
                owned.version = register.version();
                opened(primary);
            } else {
                primary.close(OWNED_ELSEWHERE);
            }
        });
    }

    private void opened(ShardPrimary owner) {
        owner.open();
        var before = previousOwners.remove(owner.shard());
        if (before != null && before != self) {
            log.acquired(owner.shard(), before);
        }
        lookups.complete(owner.shard(), new ShardOwner.Local(owner));
    }

    /** The assignment is already marked as opened, because a shared journal has no replicas to catch up. */
    @Override
    public void fenced(FencedPrimary owner) {
        if (table.get(owner) != null) {
            opened(owner);
        }
    }

    /**
     * If the register still names this node, no other node has taken the shard, and the journal's epoch predates the
     * registers (they may have been lost). The owner then continues above that epoch.
     */
    @Override
    public void superseded(FencedPrimary owner, long newestEpoch) {
        var owned = table.get(owner);
        if (owned == null) {
            return;
        }
        var shard = owner.shard();
        var next = owned.assignment.afterEpoch(newestEpoch);
        registers.change(ShardAssignment.register(shard), owned.version, next.toBytes(), register -> {
            if (!table.contains(owned) || owner.isClosed()) {
                return;
            }
            if (register != null && register.holds(next.toBytes()) && lease.isHeld()) {
                startPrimary(shard, next, register.version(), null);
            } else {
                owner.close(OWNED_ELSEWHERE);
            }
        });
    }

    /** Called periodically to drive the retries and timeouts of busy primaries. */
    void tick() {
        for (var each : List.copyOf(table.all().values())) {
            if (each.primary.isBusy()) {
                each.primary.tick(settings.writeTimeoutNanos());
                checkOpenTimeout(each);
            }
        }
    }

    /** Fails the pending lookups of a shard that is slow to open. The primary keeps trying. */
    private void checkOpenTimeout(OwnedShard owned) {
        long now = loop.nanoTime();
        if (table.contains(owned)
                && !owned.primary.isOpen()
                && now - owned.waitingSince > settings.writeTimeoutNanos()) {
            owned.waitingSince = now;
            owned.timedOut = true;
            lookups.complete(owned.primary.shard(), new ShardOwner.Unavailable(owned.primary.whyNotOpen()));
            if (owned.primary instanceof QuorumPrimary replicated) {
                replaceUnresponsive(owned, replicated);
            }
        }
    }

    // ---- reconfiguration

    /**
     * Replaces new replicas that disappeared before a quorum of them caught up, for example because one left and
     * another died. This is safe because the previous replicas are still authoritative.
     */
    private void replaceUnresponsive(OwnedShard owned, QuorumPrimary replicated) {
        var shard = owned.primary.shard();
        var replicas = Stream.concat(Stream.of(self), roster.placementOf(shard).stream())
                .distinct()
                .limit(shard.replicas())
                .toList();
        if (!lease.isHeld() || Set.copyOf(replicas).equals(Set.copyOf(owned.assignment.replicas()))) {
            return;
        }
        var next = owned.assignment.reassign(self, lease.term(), replicas);
        registers.change(ShardAssignment.register(shard), owned.version, next.toBytes(), register -> {
            boolean isStillOpening = table.contains(owned) && !owned.primary.isOpen();
            if (isStillOpening && register != null && register.holds(next.toBytes())) {
                startPrimary(shard, next, register.version(), replicated);
            }
        });
    }

    /** Changes a shard's replicas without interrupting its actors. */
    void reconfigure(Shard shard, List<Long> replicas) {
        var owned = table.get(shard);
        if (owned != null && owned.primary instanceof QuorumPrimary primary && primary.isOpen() && lease.isHeld()) {
            var next = owned.assignment.reassign(self, lease.term(), replicas);
            owned.reconfiguring = true;
            registers.change(ShardAssignment.register(shard), owned.version, next.toBytes(), register -> {
                owned.reconfiguring = false;
                if (!table.contains(owned) || !owned.primary.isOpen()) {
                    return;
                }
                if (register != null && register.holds(next.toBytes())) {
                    startPrimary(shard, next, register.version(), primary);
                } else if (register != null && register.version() != owned.version) {
                    owned.primary.close(OWNED_ELSEWHERE);
                }
            });
        }
    }

    // ---- releasing

    /** Closes a shard, records that it has no owner, and then asks the successor, unless that is 0, to take it. */
    void release(Shard shard, long successor, Runnable released) {
        var owned = table.get(shard);
        if (owned == null) {
            released.run();
            return;
        }
        var next = owned.assignment.released();
        log.handedOver(shard, successor);
        owned.primary.close(HANDED_OVER);
        registers.change(ShardAssignment.register(shard), owned.version, next.toBytes(), register -> {
            if (register != null && successor != 0) {
                network.askToTake(successor, shard);
            }
            released.run();
        });
    }

    @Override
    public void closed(FencedPrimary owner, String reason) {
        onClosed(owner, reason);
    }

    @Override
    public void closed(QuorumPrimary primary, String reason) {
        onClosed(primary, reason);
    }

    private void onClosed(ShardPrimary primary, String reason) {
        var shard = primary.shard();
        if (table.get(primary) != null) {
            table.remove(shard);
            actors.lost(shard);
            if (!reason.equals(HANDED_OVER) && !stopped) {
                log.lost(shard, reason);
            }
            lookups.complete(shard, new ShardOwner.Unavailable(reason));
        }
    }

    // ---- messages between nodes

    void received(long from, ReplicationMessage.Response response) {
        var owned = table.get(response.shard());
        if (owned != null) {
            owned.primary.received(from, response);
        }
    }

    /** Called when a store's node becomes reachable. */
    void reachable(long other) {
        for (var each : List.copyOf(table.all().values())) {
            each.primary.reachable(other);
        }
    }

    @Override
    public void send(long to, ReplicationMessage message) {
        if (message instanceof ReplicationMessage.Write) {
            progress.recordSent(to);
        }
        network.send(to, message);
    }

    @Override
    public String nameOf(long other) {
        return network.nameOf(other);
    }

    @Override
    public long nanoTime() {
        return loop.nanoTime();
    }

    @Override
    public void tombstonePurged(String key) {
        actors.tombstonePurged(key);
    }
}
