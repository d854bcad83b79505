package dev.casty.cluster.ownership;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.lease.LocalLease;
import dev.casty.cluster.lease.StoreGeneration;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardPrimary;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens and releases the shards that are assigned to this node, and holds the lease under which it owns them. Each step
 * takes effect for other nodes only once it is recorded in the shard's register.
 *
 * <p>A new owner uses the next epoch, and starts serving when its {@link ShardPrimary} has made the storage reject
 * older epochs. Runs on the loop.
 */
public final class ShardLifecycle implements LocalLease.Listener {
    /** The reason for closing a shard whose register has changed. */
    public static final String OWNED_ELSEWHERE = "another node owns it";

    private static final String HANDED_OVER = "its node has handed it over";

    private static final Logger LOG = LoggerFactory.getLogger(OwnershipService.class);

    private final OwnershipContext context;
    private final LocalLease lease;
    private final RosterTracker roster;
    private final NextOwnerPolicy policy;
    private final UnavailableShards unavailable;
    private final PendingOwnerLookups lookups;
    private final OwnershipLog log;
    private final OwnedShardTable table;

    /** The previous owners of the shards that this node is opening. */
    private final Map<Shard, Long> previousOwners = new HashMap<>();

    private boolean started;
    private boolean stopped;

    public ShardLifecycle(OwnershipContext context, StoreGeneration generation, OwnershipLog.Format format) {
        this.context = context;
        var loop = context.loop();
        var settings = context.settings();
        var network = context.network();
        lease = new LocalLease(context.self(), context.registers(), loop, settings.leaseNanos(), generation, this);
        roster = new RosterTracker(context);
        policy = new NextOwnerPolicy(context.self(), roster, network);
        unavailable = new UnavailableShards(loop, settings);
        lookups = new PendingOwnerLookups(unavailable::onLookup);
        log = new OwnershipLog(format, network, loop, LOG);
        table = new OwnedShardTable(lease);
    }

    public OwnershipContext context() {
        return context;
    }

    public LocalLease lease() {
        return lease;
    }

    public RosterTracker roster() {
        return roster;
    }

    public NextOwnerPolicy policy() {
        return policy;
    }

    public OwnedShardTable table() {
        return table;
    }

    UnavailableShards unavailable() {
        return unavailable;
    }

    PendingOwnerLookups lookups() {
        return lookups;
    }

    OwnershipLog log() {
        return log;
    }

    // ---- the lease

    void start() {
        started = true;
        lease.acquire();
    }

    /** Closes all shards and stops renewing the lease. */
    void stop() {
        stopped = true;
        lease.stop();
        table.closeAll("its node is shutting down");
    }

    /** Returns whether this node has started to take part in ownership, even if it has stopped since. */
    public boolean hasStarted() {
        return started;
    }

    boolean isStopped() {
        return stopped;
    }

    @Override
    public void leaseAcquired() {
        roster.check();
    }

    @Override
    public void leaseLost() {
        table.closeAll("its lease has expired");
    }

    // ---- opening

    /** Prepares to open a shard whose register now names this node as the owner. */
    void beforeTaking(Shard shard, ShardAssignment previous) {
        context.actors().beforeTaking(shard);
        if (!previous.equals(ShardAssignment.NONE)) {
            previousOwners.put(shard, previous.owner());
        }
    }

    /** Starts the primary of an epoch, which replaces that of an earlier epoch. */
    public void startEpoch(ShardPrimary primary, ShardAssignment assignment, long version) {
        table.put(new OwnedShard(primary, assignment, version, context.loop().nanoTime()));
        primary.start();
    }

    /** Starts serving a shard whose storage rejects older epochs, and completes the lookups that wait for it. */
    public void open(ShardPrimary primary) {
        primary.open();
        var before = previousOwners.remove(primary.shard());
        if (before != null && before != context.self()) {
            log.acquired(primary.shard(), before);
        }
        lookups.complete(primary.shard(), new ShardOwner.Local(primary));
    }

    /**
     * Fails the pending lookups of a shard that is slow to open, and returns whether it is. The primary keeps trying.
     */
    public boolean checkOpenTimeout(OwnedShard owned) {
        if (!table.contains(owned)
                || !owned.expireWait(
                        context.loop().nanoTime(), context.settings().writeTimeoutNanos())) {
            return false;
        }
        lookups.complete(
                owned.shard(), new ShardOwner.Unavailable(owned.primary().whyNotOpen()));
        return true;
    }

    /** Replaces a shard's assignment in its register, and reports the register, or null if the outcome is unknown. */
    public void record(OwnedShard owned, ShardAssignment next, Consumer<@Nullable Register> callback) {
        context.registers().change(ShardAssignment.register(owned.shard()), owned.version(), next.toBytes(), callback);
    }

    // ---- releasing

    /** Closes a shard, records that it has no owner, and then asks the successor, unless that is 0, to take it. */
    void release(Shard shard, long successor, Runnable released) {
        var owned = table.get(shard);
        if (owned == null) {
            released.run();
            return;
        }
        log.handedOver(shard, successor);
        owned.primary().close(HANDED_OVER);
        record(owned, owned.assignment().released(), register -> {
            if (register != null && successor != 0) {
                context.network().askToTake(successor, shard);
            }
            released.run();
        });
    }

    /** Gives up the shard of a primary that has closed, unless a later epoch has replaced it. */
    public void onClosed(ShardPrimary primary, String reason) {
        var shard = primary.shard();
        if (table.get(primary) != null) {
            table.remove(shard);
            context.actors().lost(shard);
            if (!reason.equals(HANDED_OVER) && !stopped) {
                log.lost(shard, reason);
            }
            lookups.complete(shard, new ShardOwner.Unavailable(reason));
        }
    }
}
