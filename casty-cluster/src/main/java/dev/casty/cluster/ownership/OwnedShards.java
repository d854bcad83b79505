package dev.casty.cluster.ownership;

import dev.casty.cluster.replication.EpochOwner;
import dev.casty.cluster.replication.FencedPrimary;
import dev.casty.cluster.replication.Message;
import dev.casty.cluster.replication.Primary;
import dev.casty.cluster.replication.Shard;
import dev.casty.cluster.replication.SharedStates;
import dev.casty.cluster.replication.Store;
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
final class OwnedShards implements Primary.Effects, FencedPrimary.Effects {
    private static final String SOMEBODY_ELSE = "another node owns it";
    private static final String GIVEN_AWAY = "its node has handed it over";

    private final long self;
    private final Registers registers;
    private final Loop loop;
    private final Store store;
    private final OwnershipSettings settings;
    private final StoreNetwork network;
    private final ShardActors actors;
    private final OwnLease lease;
    private final AgreedStores agreed;
    /** Null unless the cluster uses a shared journal. */
    private final @Nullable SharedStates shared;

    private final OwnerInquiries inquiries;
    private final OwnershipLog log;
    private final ReplicaProgress progress;
    private final Holdings holdings;
    /** The previous owners of the shards that this node is opening. */
    private final Map<Shard, Long> takenFrom = new HashMap<>();

    private boolean ended;

    OwnedShards(
            long self,
            Registers registers,
            Loop loop,
            Store store,
            OwnershipSettings settings,
            StoreNetwork network,
            ShardActors actors,
            OwnLease lease,
            AgreedStores agreed,
            @Nullable SharedStates shared,
            OwnerInquiries inquiries,
            OwnershipLog log,
            ReplicaProgress progress) {
        this.self = self;
        this.registers = registers;
        this.loop = loop;
        this.store = store;
        this.settings = settings;
        this.network = network;
        this.actors = actors;
        this.lease = lease;
        this.agreed = agreed;
        this.shared = shared;
        this.inquiries = inquiries;
        this.log = log;
        this.progress = progress;
        holdings = new Holdings(lease);
    }

    Holdings holdings() {
        return holdings;
    }

    /** Closes all shards and stops renewing the lease. */
    void end() {
        ended = true;
        lease.stop();
        holdings.closeAll("its node is shutting down");
    }

    boolean hasEnded() {
        return ended;
    }

    // ---- opening

    /** Starts opening a shard whose register now names this node as the owner. */
    void take(Shard shard, Grant former, Grant grant, long version) {
        if (!former.equals(Grant.NONE)) {
            takenFrom.put(shard, former.owner());
        }
        begin(shard, grant, version, null);
    }

    private void begin(Shard shard, Grant grant, long version, @Nullable Primary heirOf) {
        var owner = shared != null && shard.isShared()
                ? new FencedPrimary(shard, grant.epoch(), self, shared, loop, this)
                : replicated(shard, grant, heirOf);
        holdings.put(new Holding(owner, grant, version, loop.nanoTime()));
        owner.begin();
    }

    private Primary replicated(Shard shard, Grant grant, @Nullable Primary heirOf) {
        var terms = new Primary.Terms(self, grant.replicas(), grant.former(), grant.baseline());
        var primary = new Primary(shard, grant.epoch(), terms, store, this);
        if (heirOf != null) {
            primary.forward(heirOf);
        }
        return primary;
    }

    @Override
    public void synced(Primary primary) {
        var holding = holdings.of(primary);
        if (holding == null) {
            return;
        }
        var next = holding.grant.open(primary.baseline());
        registers.change(Grant.register(primary.ofShard()), holding.version, next.toBytes(), register -> {
            if (!holdings.has(holding) || primary.isClosed()) {
                return;
            }
            if (register == null) {
                synced(primary);
            } else if (register.holds(next.toBytes())) {
                holding.grant = next;
                holding.version = register.version();
                opened(primary);
            } else {
                primary.close(SOMEBODY_ELSE);
            }
        });
    }

    private void opened(EpochOwner owner) {
        owner.open();
        var before = takenFrom.remove(owner.ofShard());
        if (before != null && before != self) {
            log.took(owner.ofShard(), before);
        }
        inquiries.answer(owner.ofShard(), new Owner.Here(owner));
    }

    /** The assignment is already marked as opened, because a shared journal has no replicas to catch up. */
    @Override
    public void fenced(FencedPrimary owner) {
        if (holdings.of(owner) != null) {
            opened(owner);
        }
    }

    /**
     * If the register still names this node, no other node has taken the shard, and the journal's epoch predates the
     * registers (they may have been lost). The owner then continues above that epoch.
     */
    @Override
    public void outdated(FencedPrimary owner, long newestEpoch) {
        var holding = holdings.of(owner);
        if (holding == null) {
            return;
        }
        var shard = owner.ofShard();
        var next = holding.grant.after(newestEpoch);
        registers.change(Grant.register(shard), holding.version, next.toBytes(), register -> {
            if (!holdings.has(holding) || owner.isClosed()) {
                return;
            }
            if (register != null && register.holds(next.toBytes()) && lease.isHeld()) {
                begin(shard, next, register.version(), null);
            } else {
                owner.close(SOMEBODY_ELSE);
            }
        });
    }

    /** Called periodically to drive the retries and timeouts of busy primaries. */
    void tick() {
        for (var each : List.copyOf(holdings.all().values())) {
            if (each.primary.isBusy()) {
                each.primary.tick(settings.patienceNanos());
                impatient(each);
            }
        }
    }

    /** Fails the pending lookups of a shard that is slow to open. The primary keeps trying. */
    private void impatient(Holding holding) {
        long now = loop.nanoTime();
        if (holdings.has(holding) && !holding.primary.isOpen() && now - holding.since > settings.patienceNanos()) {
            holding.since = now;
            holding.isLate = true;
            inquiries.answer(holding.primary.ofShard(), new Owner.Nobody(holding.primary.obstacle()));
            if (holding.primary instanceof Primary replicated) {
                replaceSilent(holding, replicated);
            }
        }
    }

    // ---- reconfiguration

    /**
     * Replaces new replicas that disappeared before a quorum of them caught up, for example because one left and
     * another died. This is safe because the previous replicas are still authoritative.
     */
    private void replaceSilent(Holding holding, Primary replicated) {
        var shard = holding.primary.ofShard();
        var replicas = Stream.concat(Stream.of(self), agreed.placementOf(shard).stream())
                .distinct()
                .limit(shard.replicas())
                .toList();
        if (!lease.isHeld() || Set.copyOf(replicas).equals(Set.copyOf(holding.grant.replicas()))) {
            return;
        }
        var next = holding.grant.to(self, lease.number(), replicas);
        registers.change(Grant.register(shard), holding.version, next.toBytes(), register -> {
            boolean isStill = holdings.has(holding) && !holding.primary.isOpen();
            if (isStill && register != null && register.holds(next.toBytes())) {
                begin(shard, next, register.version(), replicated);
            }
        });
    }

    /** Changes a shard's replicas without interrupting its actors. */
    void reconfigure(Shard shard, List<Long> replicas) {
        var holding = holdings.of(shard);
        if (holding != null && holding.primary instanceof Primary primary && primary.isOpen() && lease.isHeld()) {
            var next = holding.grant.to(self, lease.number(), replicas);
            registers.change(Grant.register(shard), holding.version, next.toBytes(), register -> {
                if (!holdings.has(holding) || !holding.primary.isOpen()) {
                    return;
                }
                if (register != null && register.holds(next.toBytes())) {
                    begin(shard, next, register.version(), primary);
                } else if (register != null && register.version() != holding.version) {
                    holding.primary.close(SOMEBODY_ELSE);
                }
            });
        }
    }

    // ---- releasing

    /** Closes a shard, records that it has no owner, and then asks the successor, unless that is 0, to take it. */
    void release(Shard shard, long successor, Runnable released) {
        var holding = holdings.of(shard);
        if (holding == null) {
            released.run();
            return;
        }
        var next = holding.grant.released();
        log.gave(shard, successor);
        holding.primary.close(GIVEN_AWAY);
        registers.change(Grant.register(shard), holding.version, next.toBytes(), register -> {
            if (register != null && successor != 0) {
                network.askToTake(successor, shard);
            }
            released.run();
        });
    }

    @Override
    public void closed(FencedPrimary owner, String why) {
        ended(owner, why);
    }

    @Override
    public void closed(Primary primary, String why) {
        ended(primary, why);
    }

    private void ended(EpochOwner primary, String why) {
        var shard = primary.ofShard();
        if (holdings.of(primary) != null) {
            holdings.all().remove(shard);
            actors.lost(shard);
            if (!why.equals(GIVEN_AWAY) && !ended) {
                log.lost(shard, why);
            }
            inquiries.answer(shard, new Owner.Nobody(why));
        }
    }

    // ---- messages between nodes

    void received(long from, Message.Answer answer) {
        var holding = holdings.of(answer.shard());
        if (holding != null) {
            holding.primary.received(from, answer);
        }
    }

    /** Called when a store's node becomes reachable. */
    void reachable(long other) {
        for (var each : List.copyOf(holdings.all().values())) {
            each.primary.reachable(other);
        }
    }

    @Override
    public void send(long to, Message message) {
        if (message instanceof Message.Change) {
            progress.sent(to);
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
    public void forgotten(String key) {
        actors.forgotten(key);
    }
}
