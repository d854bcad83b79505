package dev.casty.cluster.ownership;

import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.replication.Backup;
import dev.casty.cluster.replication.EpochOwner;
import dev.casty.cluster.replication.Message;
import dev.casty.cluster.replication.Shard;
import dev.casty.cluster.replication.SharedStates;
import dev.casty.cluster.replication.Store;
import dev.casty.cluster.transport.Loop;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The entry point to shard ownership on one node. It wires the parts of this package together, runs their periodic
 * checks, and starts and stops them. {@link OwnerFinder} looks up and claims shards, and {@link OwnedShards} manages
 * the claimed ones.
 *
 * <p>Runs on the loop unless noted otherwise.
 */
public final class Owners implements OwnLease.Listener {
    /** The interval at which retries and timeouts are checked. */
    private static final long TICK_NANOS = 100_000_000;

    private static final Logger LOG = LoggerFactory.getLogger(Owners.class);
    private static final int CHECKS_PER_LEASE = 8;

    private final Loop loop;
    private final Store store;
    private final Backup backup;
    private final OwnershipSettings settings;
    private final StoreNetwork network;
    private final OwnLease lease;
    private final LeaseMonitor monitor;
    private final GenerationMonitor generations;
    private final Runnable commitsLost;
    private final StartupHold hold;
    private final AgreedStores agreed;
    private final OwnedShards owned;
    private final OwnerFinder finder;
    private final Rebalancer rebalancer;
    private final Departure departure;
    private final IdleShards idle;
    /** Null unless the cluster uses a shared journal. */
    private final @Nullable SharedShards sharedShards;

    private final OwnershipLog log;
    private final MissingCopies missing;
    private final ReplicaProgress progress;
    /** Whether this node is leaving, and therefore takes no shards. */
    private boolean leaving;

    private boolean begun;

    /**
     * Creates the service for the node with the storage ID {@code self}.
     *
     * @param shared the states in the shared journal, or null if each node has its own journal
     * @param commitsLost called on the loop when the shared journal may have lost commits
     */
    public Owners(
            long self,
            Authority authority,
            Loop loop,
            Store store,
            StoreAge age,
            OwnershipSettings settings,
            StoreNetwork network,
            ShardActors actors,
            @Nullable SharedStates shared,
            Runnable commitsLost,
            StartupHold hold) {
        this.hold = hold;
        this.commitsLost = commitsLost;
        this.loop = loop;
        this.store = store;
        this.settings = settings;
        this.network = network;
        backup = new Backup(store);
        generations = shared == null
                ? GenerationMonitor.constant(loop)
                : new GenerationMonitor(shared::generation, loop, settings.leaseNanos());
        var registers = new Registers(authority, loop, generations);
        lease = new OwnLease(self, registers, loop, settings.leaseNanos(), age, this);
        monitor = new LeaseMonitor(registers, loop, settings.leaseNanos());
        agreed = new AgreedStores(self, registers, loop, settings, network, hold);
        log = new OwnershipLog(store, network, loop, LOG::info);
        missing = new MissingCopies(store, network, LOG::warn);
        progress = new ReplicaProgress(network);
        var succession = new Succession(self, agreed, network);
        var inquiries = new OwnerInquiries();
        owned = new OwnedShards(
                self, registers, loop, store, settings, network, actors, lease, agreed, shared, inquiries, log,
                progress);
        finder = new OwnerFinder(self, registers, lease, monitor, generations, succession, network, owned, inquiries);
        rebalancer = new Rebalancer(self, owned, agreed, network, actors);
        var holdings = owned.holdings();
        departure = new Departure(
                loop,
                agreed,
                rebalancer,
                new RemainingCopies(self, registers, agreed, succession, network, holdings.all()::containsKey));
        idle = new IdleShards(finder, agreed, store);
        sharedShards = shared == null ? null : new SharedShards(finder, holdings, self, agreed, succession, network);
    }

    // ---- lifecycle

    /** Acquires the lease and starts the periodic checks. Call once, after the journal is known not to be stale. */
    public void begin() {
        begun = true;
        lease.begin();
        tick();
        check();
    }

    /** Replaces {@link #begin} if the journal is stale: the node takes no shards, but still looks up owners. */
    public void standAside() {
        finder.leave();
        followStores();
    }

    private void followStores() {
        if (!owned.hasEnded()) {
            agreed.refresh(() -> loop.schedule(settings.leaseNanos(), this::followStores));
        }
    }

    /** Uses the initial founders as the first roster. */
    public void founded(List<Long> stores) {
        agreed.founded(stores);
    }

    private void tick() {
        if (!owned.hasEnded()) {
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
                        + " This node's actors discard their state and recover from the journal (generation {})",
                network.ownName(),
                generations.generation());
        owned.holdings().closeAll("the shared journal may have lost commits");
        commitsLost.run();
        lease.begin();
        if (sharedShards != null) {
            // By then every node can take shards again, including those that notice the loss one renewal later.
            long delay = LeaseMonitor.expiryNanos(settings.leaseNanos()) + settings.leaseNanos() / 2;
            loop.schedule(delay, sharedShards::checkAllSoon);
        }
    }

    private void check() {
        if (!owned.hasEnded() && !leaving) {
            agreed.check();
            rebalancer.check();
            if (!hold.isHeld()) {
                idle.check();
                if (sharedShards != null) {
                    sharedShards.check();
                }
            }
            missing.look(owned.holdings().all());
            progress.look(owned.holdings().all());
            loop.schedule(settings.leaseNanos() / CHECKS_PER_LEASE, this::check);
        }
    }

    @Override
    public void begun() {
        agreed.check();
    }

    @Override
    public void over() {
        owned.holdings().closeAll("its lease has expired");
    }

    /** Hands over all shards and replicas, gives up the lease and stops. */
    public void leave(Runnable left) {
        leaving = true;
        finder.leave();
        departure.begin(
                store,
                () -> lease.resign(() -> {
                    stop();
                    left.run();
                }));
    }

    /** Stops without a handover, but gives up the lease so that other nodes need not wait for it to expire. */
    public void abandon(Runnable abandoned) {
        stop();
        lease.resign(abandoned);
    }

    /** Describes what the cluster may lack if this node stops before its handover is complete. */
    public String leftBehind() {
        return departure.leftBehind(owned.holdings().all().keySet());
    }

    /** Stops immediately. */
    public void stop() {
        owned.end();
    }

    /** Returns the time since the lease expired, or 0 if it is valid or was never held. Thread-safe. */
    public long lackingNanos() {
        return lease.lackingNanos();
    }

    /** Returns whether this process has ever held its lease. Thread-safe. */
    public boolean hasOwned() {
        return lease.wasHeld();
    }

    public OwnershipReport report() {
        var holdings = owned.holdings().all();
        return new OwnershipReport(
                holdings.keySet().stream().mapToLong(store::size).sum(),
                store.shards().stream().mapToLong(store::size).sum(),
                missing.report(holdings),
                log.moves());
    }

    /** Returns whether a store is on the roster. A store that is leaving is not. */
    public boolean isAgreed(long other) {
        return agreed.list().stores().contains(other);
    }

    /** Returns whether this node's store is still waiting to be added to the roster. */
    public boolean isToBeAgreed() {
        return agreed.isToBeAdded();
    }

    public int agreedStores() {
        return agreed.list().stores().size();
    }

    // ---- messages between nodes

    /** Dispatches a replication request to the backup, or a response to the shard's primary. */
    public void received(long from, Message message) {
        switch (message) {
            case Message.Order order -> {
                if (begun) {
                    backup.received(order, answer -> network.send(from, answer));
                }
            }
            case Message.Answer answer -> owned.received(from, answer);
        }
    }

    /** Called when a store's node becomes reachable. */
    public void reachable(long other) {
        owned.reachable(other);
    }

    // ---- owner lookup

    /** Finds a shard's owner, and claims the shard if it has none and this node is next in line. */
    public void find(Shard shard, Consumer<Owner> asker) {
        if (hold.isHeld()) {
            agreed.refresh(() -> findByCurrentList(shard, asker));
        } else {
            finder.find(shard, asker);
        }
    }

    /** The starting application may itself be waiting for the shard, so the hold must not keep it unavailable. */
    private void findByCurrentList(Shard shard, Consumer<Owner> asker) {
        if (hold.isHeld() && !agreed.canDoWithoutThisNode(shard)) {
            LOG.info(
                    "{} starts to own shards before its application is ready, because it is needed for {}",
                    network.ownName(),
                    shard);
            hold.release();
        }
        finder.find(shard, asker);
    }

    /** Returns whether this node still leaves all shards to other nodes. Thread-safe. */
    public boolean isHeld() {
        return hold.isHeld();
    }

    /**
     * Handles another node's request to take a shard, or to re-replicate it because that node is leaving. Reports the
     * resulting owner.
     */
    public void lookAfter(Shard shard, Consumer<Owner> asker) {
        agreed.refresh(() -> findByCurrentList(shard, owner -> {
            if (!leaving) {
                rebalancer.lookAfter(shard);
            }
            asker.accept(owner);
        }));
    }

    /** Watches a suspected node's lease, so that it is already revoked when the node is declared dead. */
    public void doubted(long other) {
        if (agreed.watches(other)) {
            monitor.inspectNewest(other);
        }
    }

    // ---- owned shards: any thread

    /** See {@link Holdings#ownership}. */
    public @Nullable Object ownership(Shard shard) {
        return owned.holdings().ownership(shard);
    }

    /** Returns the epoch in which this node owns a shard, or 0 if it doesn't. */
    public long epoch(Shard shard) {
        return owned.holdings().epoch(shard);
    }

    /** Returns the primary that serves a shard's reads and writes, or null if this node doesn't own it. */
    public @Nullable EpochOwner owner(Shard shard) {
        return owned.holdings().owner(shard);
    }

    /** Returns the ranges of the shared journal that this node currently owns. */
    public Set<Integer> ownedRanges() {
        return owned.holdings().ranges();
    }

    public int ownedShards() {
        return owned.holdings().all().size();
    }

    /** Returns the number of replicas that this node's actors lacked at the last check. */
    public long missingCopies() {
        return missing.count();
    }

    /** Returns the replication progress at the last check, by node name. */
    public Map<String, ReplicaProgress.Copies> replicas() {
        return progress.last();
    }

    /** Returns the time until the lease expires unless it is renewed. */
    public long leaseNanos() {
        return lease.nanosLeft();
    }
}
