package dev.casty.cluster.sharding;

import dev.casty.AskException;
import dev.casty.cluster.hosting.CoordinatedHosting;
import dev.casty.cluster.hosting.HostingStrategy;
import dev.casty.cluster.hosting.OwnerHints;
import dev.casty.cluster.hosting.ResidentActors;
import dev.casty.cluster.hosting.RouteHolders;
import dev.casty.cluster.hosting.ShardActivator;
import dev.casty.cluster.hosting.ShardedActorLocator;
import dev.casty.cluster.hosting.ShardedActors;
import dev.casty.cluster.hosting.ShardedEntry;
import dev.casty.cluster.hosting.StateJournal;
import dev.casty.cluster.lease.RegisterClient;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.ownership.OwnershipContext;
import dev.casty.cluster.ownership.OwnershipProtocol;
import dev.casty.cluster.ownership.OwnershipService;
import dev.casty.cluster.ownership.StartupHold;
import dev.casty.cluster.ownership.StartupReadiness;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.storage.PeerStorages;
import dev.casty.cluster.wakeup.PendingWakeUps;
import dev.casty.cluster.wakeup.ShardWaker;
import dev.casty.cluster.wakeup.SingletonMonitor;
import dev.casty.journal.Entry;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Stored;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates, starts and stops the components that run a node's sharded actors, whichever {@link ShardStorage} holds their
 * states. Confined to the event loop unless stated otherwise.
 */
public final class ShardServices implements ResidentActors {
    private final ShardContext context;
    private final ShardStorage storage;
    private final long storageId;
    private final PeerStorages storages;
    private final ShardWaker waker;
    private final StateJournal actorJournal;
    private final ShardedActors actors;
    private final ScopeExchange scopes;
    private final ScopeConflictCheck scopeCheck;
    private final RouteHolders holders;
    private final ShardActivator activator;
    private final CoordinatedHosting coordinated;
    private final SingletonMonitor singletons;
    private final ShardNetwork network;
    private final ShardedActorLocator locator;
    private volatile @Nullable StartupReadiness readiness;

    /**
     * Creates the components for a storage that is still being constructed, and therefore doesn't call it yet.
     *
     * @param privateJournal the journal that only this node uses, or null if it has none
     * @param polled the journal to poll for due actors, if the local actor system has none
     * @param actorJournal creates the journal that the actors write to
     */
    @SuppressWarnings("this-escape") // no actor starts before the node does
    public ShardServices(
            ShardContext context,
            ShardStorage storage,
            long storageId,
            @Nullable OpenJournal privateJournal,
            OpenJournal polled,
            Function<ShardServices, StateJournal> actorJournal) {
        this.context = context;
        this.storage = storage;
        this.storageId = storageId;
        var routing = context.routing();
        var self = context.self();
        var loop = context.loop();
        var local = routing.local();
        var limits = routing.limits();
        storages = new PeerStorages(self, context.view(), context.roles()::mayBeMain);
        var wakeUps = new PendingWakeUps(this::strategyOf, storages::isActive, local::isWakeUpPostponed, loop);
        waker = new ShardWaker(local, polled, storage::actorKeyOf, wakeUps, loop);
        this.actorJournal = actorJournal.apply(this);
        actors = new ShardedActors(
                routing, context.factory(), context.targets(), this::strategyOf, context.settings(), this.actorJournal);
        scopes = new ScopeExchange(context);
        scopeCheck = new ScopeConflictCheck(
                new LocalScopeLookup(this.actorJournal, privateJournal), this::isLocalLookupEnough, context);
        holders = new RouteHolders(this::epochOf, context.view()::others);
        activator = new ShardActivator(
                actors, this::checkCreation, holders, loop, self.address(), limits.maxMessageBytes());
        var hints = new OwnerHints();
        coordinated = new CoordinatedHosting(self.address(), activator, hints, local, storage::unavailableReason);
        singletons = new SingletonMonitor(loop, coordinated, storage::findSingletonShards, context.closing());
        network = new ShardNetwork(context, storage, storages, coordinated, singletons);
        locator = new ShardedActorLocator(storageId, routing, storages, hints, holders, this::strategyOf);
    }

    // ---- ownership

    /** Returns the context in which this node owns shards that are assigned in these registers. Thread-safe. */
    public OwnershipContext ownershipContext(RegisterClient registers) {
        return new OwnershipContext(
                storageId, registers, context.loop(), context.settings(), network, actors, context.hold());
    }

    /** Enables activations, which find their shards' owners with this protocol. Call it once, on any thread. */
    public OwnershipService createOwners(OwnershipProtocol protocol) {
        var owners = new OwnershipService(protocol);
        coordinated.start(owners);
        return owners;
    }

    /**
     * Acquires the lease, and starts to take shards and to run singletons. Without the role {@code main}, it only finds
     * owners.
     */
    public void startOwning(OwnershipService owners) {
        if (context.hold().isPermanent()) {
            owners.startWithoutOwning();
            return;
        }
        owners.start();
        singletons.start(context.settings().leaseNanos());
    }

    /** Reports this node as starting until the check finds that it takes part in ownership. */
    public void startReadinessCheck(StartupReadiness check) {
        if (!context.hold().isPermanent()) {
            readiness = check;
            check.start();
        }
    }

    /** Returns whether this node has just started and is about to take part in shard ownership. Thread-safe. */
    public boolean isStarting() {
        var check = readiness;
        return !context.hold().isHeld() && check != null && check.isPending();
    }

    /** Returns the shard owners, or null while there is no coordination store. Thread-safe. */
    public @Nullable OwnershipService owners() {
        return coordinated.owners();
    }

    // ---- actors

    private HostingStrategy strategyOf(ShardedName name) {
        return storage.strategyOf(name.consistency());
    }

    private void checkCreation(String path, EncodedSpec spec, Consumer<@Nullable Supplier<AskException>> done) {
        if (storage.sharesJournal()) {
            done.accept(null); // a read has already looked under every key of the name
        } else {
            scopeCheck.check(path, spec, done);
        }
    }

    private void isLocalLookupEnough(String path, Consumer<Boolean> result) {
        if (storage.sharesJournal()) {
            result.accept(true); // every node would read the same journal
        } else {
            scopes.isOnlyScope(path, result);
        }
    }

    private long epochOf(Shard shard) {
        return coordinated.epoch(shard);
    }

    /** Learns in which scopes this node's own journal has states. Blocks, and must be called before the node starts. */
    public void recoverScopes(OpenJournal journal) {
        journal.keys().forEach(key -> scopes.recover(Objects.requireNonNullElse(storage.actorKeyOf(key), key)));
    }

    /** Called before each record of an actor's replica is written to this node's journal. */
    public void beforeStoring(String key, long wakeMillis) {
        scopes.onStoring(key);
        waker.onStateChanged(key, wakeMillis);
    }

    /** See {@link HostingStrategy#residence}. */
    public @Nullable Object residence(String key) {
        var name = ShardedName.parse(key);
        return strategyOf(name).residence(key, name);
    }

    @Override
    public @Nullable EncodedSpec specOf(String key) {
        return actors.spec(key);
    }

    @Override
    public @Nullable EncodedSpec specOf(String key, Entry.Kind kind, byte[] payload) {
        return actors.spec(key, kind, payload);
    }

    /** See {@link ShardedActors#retire}. */
    @Override
    public void retire(String key) {
        actors.retire(key);
    }

    /** Reads what this node has of an actor's state. The future completes on any thread. */
    public CompletableFuture<Stored> peekState(String key) {
        return actorJournal
                .peek(ShardedName.parse(key))
                .thenApply(entries -> new Stored(entries.size(), ShardedEntry.unwrap(entries)));
    }

    /** Lets spawns send their spec again, so that they recreate an actor whose creation was lost. */
    public void forgetLocations() {
        context.view()
                .others()
                .forEach(each -> context.targets().invalidate(context.links().to(each)));
    }

    // ---- lifecycle

    /** See {@link ShardStorage#start}. */
    public void start(Consumer<Runnable> whenPermitted) {
        waker.start();
        storage.start(whenPermitted);
    }

    /** Stops owning shards without a handover, and releases the lease so that no node has to wait for it to expire. */
    public void resign(Runnable onDone) {
        var owners = coordinated.owners();
        if (owners == null) {
            onDone.run();
        } else {
            owners.abandon(onDone);
        }
    }

    /** Tells the peers to stop sending here. */
    public void announceLeaving() {
        context.view().others().forEach(each -> context.links().to(each).send(out -> out.writeByte(ItemKind.LEAVING)));
    }

    /** Handles a peer's announcement that it has handed over all its shards. */
    public void onPeerLeaving(PeerLink from) {
        locator.onPeerLeaving(from.peer());
        storage.peers().onPeerLeaving(from.peer());
        context.targets().invalidate(from);
    }

    public void stop() {
        waker.stop();
        var owners = coordinated.owners();
        if (owners != null) {
            owners.stop();
        }
        storage.stop();
        var check = readiness;
        if (check != null) {
            check.stop();
        }
    }

    // ---- components: thread-safe to get

    public ShardStorage storage() {
        return storage;
    }

    public long storageId() {
        return storageId;
    }

    public PeerStorages storages() {
        return storages;
    }

    public ShardedActors actors() {
        return actors;
    }

    public ShardActivator activator() {
        return activator;
    }

    public CoordinatedHosting coordinated() {
        return coordinated;
    }

    public ShardWaker waker() {
        return waker;
    }

    public ShardedActorLocator locator() {
        return locator;
    }

    public ScopeConflictCheck scopeCheck() {
        return scopeCheck;
    }

    public ScopeExchange scopes() {
        return scopes;
    }

    public RouteHolders holders() {
        return holders;
    }

    public ShardNetwork network() {
        return network;
    }

    public StartupHold hold() {
        return context.hold();
    }
}
