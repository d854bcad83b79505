package dev.casty.cluster.node;

import dev.casty.cluster.Consistency;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.authority.paxos.VoterConfig;
import dev.casty.cluster.coordination.CoordinationRole;
import dev.casty.cluster.coordination.EmbeddedAuthority;
import dev.casty.cluster.coordination.ExternalAuthority;
import dev.casty.cluster.coordination.FounderReplacer;
import dev.casty.cluster.coordination.StartupReadiness;
import dev.casty.cluster.eventual.EventualReplication;
import dev.casty.cluster.eventual.VersionStore;
import dev.casty.cluster.hosting.CoordinatedReplication;
import dev.casty.cluster.hosting.OwnerHints;
import dev.casty.cluster.hosting.ReplicaActivator;
import dev.casty.cluster.hosting.ReplicatedActorLocator;
import dev.casty.cluster.hosting.ReplicatedActors;
import dev.casty.cluster.hosting.ReplicatedEntry;
import dev.casty.cluster.hosting.ReplicatedJournal;
import dev.casty.cluster.hosting.ReplicationStrategy;
import dev.casty.cluster.hosting.StateJournal;
import dev.casty.cluster.keys.KeyQueries;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.messaging.MessageLimits;
import dev.casty.cluster.ownership.OwnershipService;
import dev.casty.cluster.ownership.OwnershipSettings;
import dev.casty.cluster.ownership.StartupHold;
import dev.casty.cluster.quorum.ReplicaStore;
import dev.casty.cluster.quorum.ReplicatedName;
import dev.casty.cluster.quorum.Shard;
import dev.casty.cluster.quorum.SharedStateStore;
import dev.casty.cluster.routing.ClusteredActorFactory;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.routing.HandoverOrdering;
import dev.casty.cluster.routing.NamedTargets;
import dev.casty.cluster.routing.ScopeCheck;
import dev.casty.cluster.routing.TargetContext;
import dev.casty.cluster.sharedjournal.SharedStateJournal;
import dev.casty.cluster.sharedjournal.StandaloneStateCheck;
import dev.casty.cluster.storage.GenerationJournal;
import dev.casty.cluster.storage.PeerStorages;
import dev.casty.cluster.storage.StaleJournalCheck;
import dev.casty.cluster.storage.StorageId;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.transport.Transport;
import dev.casty.cluster.view.MembershipView;
import dev.casty.cluster.wakeup.PendingWakeUps;
import dev.casty.cluster.wakeup.ReplicaWaker;
import dev.casty.cluster.wakeup.SingletonMonitor;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.Stored;
import dev.casty.spi.Addresses;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Creates, starts and stops the components behind a node's replicated actors, according to its {@link StorageMode}.
 * Actors with {@code ONE} are available immediately; the others once there is a coordination store, which with founders
 * takes a call of {@link #bootstrap}. Confined to the event loop unless stated otherwise.
 */
public final class ReplicationServices {
    private final Loop loop;
    private final PeerLinks links;
    private final MembershipView view;
    private final NamedTargets targets;
    private final RandomGenerator random;
    private final OwnershipSettings settings;
    private final StartupHold hold;
    private final long storageId;
    private final GenerationJournal journal;
    private final ReplicaStore replicaStore;
    /** Exists in every mode, because it also recognizes the peers of a cluster that has founders. */
    private final EmbeddedAuthority embeddedAuthority;

    private final StaleJournalCheck.CoordinationStore coordination;
    private final StaleJournalCheck staleCheck;
    private final PeerStorages storages;
    private final CoordinationRole role = new CoordinationRole();
    private final StateJournal actorJournal;
    private final ReplicatedActors actors;
    private final CoordinatedReplication coordinated;
    private final EventualReplication eventual;
    private final SingletonMonitor singletons;
    private final ReplicaWaker waker;
    private final ScopeConflictCheck scopeCheck;
    private final ReplicaNetwork network;
    private final ReplicatedActorLocator locator;
    private final KeyQueries keyQueries;
    private final VersionStore versions;
    private final ReplicaActivator activator;

    /** Creates the components. Blocks while it recovers their state from the journal. */
    @SuppressWarnings("this-escape") // no actor starts before the node does
    public ReplicationServices(
            StorageMode mode,
            TargetContext context,
            Transport transport,
            MembershipView view,
            ClusteredActorFactory factory,
            NamedTargets targets,
            HandoverOrdering handovers,
            Addresses addresses,
            MessageLimits limits,
            RandomGenerator random,
            OwnershipSettings settings,
            BooleanSupplier closing,
            StartupHold hold) {
        this.hold = hold;
        loop = context.loop();
        links = context.links();
        this.view = view;
        this.targets = targets;
        this.random = random;
        this.settings = settings;
        var self = context.self();
        var name = self.address().toString();

        // Local storage. With a shared journal a node keeps nothing of its own, so each run has a new storage ID.
        // That ID is the process's uid, which lets other nodes identify a process from its listing.
        var privateJournal = mode.privateJournal();
        var storage = privateJournal == null ? new MemoryJournal().open() : privateJournal;
        storageId = mode.sharesJournal() ? self.uid() : StorageId.readOrCreate(storage, random);
        journal = new GenerationJournal(storage, loop);
        storages = new PeerStorages(self, view);
        var wakeUps =
                new PendingWakeUps(this::strategyOf, storages::isActive, context.local()::isWakeUpPostponed, loop);
        waker = new ReplicaWaker(context.local(), storage, wakeUps, loop);
        replicaStore = ReplicaStore.open(journal, loop, ReplicatedEntry::wakeMillis, waker::onStateChanged);

        // Coordination.
        embeddedAuthority =
                new EmbeddedAuthority(self, storageId, storages, transport, journal, privateJournal != null);
        if (mode instanceof StorageMode.External external) {
            coordination =
                    new ExternalAuthority(external.authority(), journal, loop, transport.identity(), random, name);
        } else {
            ExternalAuthority.requireNone(journal, name);
            coordination = embeddedAuthority;
        }
        staleCheck = new StaleJournalCheck(storageId, journal, loop, coordination, name);

        // Actors.
        if (mode instanceof StorageMode.WithSharedJournal shared) {
            var states =
                    new SharedStateStore(shared.view().journal(), loop, ReplicatedEntry::wakeMillis, waker::expect);
            actorJournal = new SharedStateJournal(
                    states, this::ownershipToken, this::specOf, closing, this::onDeletion, this::retire);
        } else {
            actorJournal = new ReplicatedJournal(
                    this::strategyOf,
                    this::specOf,
                    loop,
                    limits,
                    storage.wakesActors(),
                    closing,
                    this::onDeletion,
                    this::retire);
        }
        actors = new ReplicatedActors(context, factory, targets, handovers, this::strategyOf, settings, actorJournal);
        versions = VersionStore.open(journal, loop, waker::onStateChanged);
        scopeCheck =
                new ScopeConflictCheck(new LocalScopeLookup(actorJournal, privateJournal), links, view, loop, self);
        ScopeCheck check = mode instanceof StorageMode.WithSharedJournal shared
                ? new StandaloneStateCheck(shared.view().journal(), loop)
                : scopeCheck;
        activator = new ReplicaActivator(actors, check, loop, self.address(), limits.maxMessageBytes());
        var hints = new OwnerHints();
        coordinated = new CoordinatedReplication(
                self.address(), replicaStore, activator, hints, context.local(), embeddedAuthority::unavailableReason);
        eventual = new EventualReplication(storageId, context, view, storages, versions, limits, actors, activator);
        singletons = new SingletonMonitor(loop, replicaStore, coordinated, actorJournal, closing);
        network = new ReplicaNetwork(
                embeddedAuthority,
                storages,
                links,
                coordinated,
                eventual,
                singletons,
                scopeCheck,
                factory.compatibility(),
                mode);
        locator = new ReplicatedActorLocator(storageId, context, storages, hints, this::strategyOf, addresses, limits);
        keyQueries = new KeyQueries(
                context,
                storages,
                shard -> shard.consistency() == Consistency.ONE ? eventual : coordinated,
                factory.compatibility()::hasKeyedActors);

        switch (mode) {
            case StorageMode.WithFounders founders -> {} // deferred until the founders are known
            case StorageMode.WithAuthority external -> createOwners(external.authority());
            case StorageMode.WithSharedJournal shared ->
                shared.view().setOwnedRanges(createOwners(shared.authority())::ownedRanges);
        }
    }

    /** See {@link ReplicationStrategy#residence}. */
    @Nullable
    Object residence(String key) {
        var name = ReplicatedName.parse(key);
        return strategyOf(name).residence(key, name);
    }

    ReplicationStrategy strategyOf(ReplicatedName name) {
        return name.consistency() == Consistency.ONE ? eventual : coordinated;
    }

    private @Nullable EncodedSpec specOf(String key) {
        return actors.spec(key);
    }

    private @Nullable Object ownershipToken(Shard shard) {
        var owners = coordinated.owners();
        return owners == null ? null : owners.ownershipToken(shard);
    }

    private void retire(String key) {
        actors.retire(key);
    }

    /** Runs before the deletion is written, and therefore before the handler's reply is sent. */
    private void onDeletion(String key) {
        if (!ReplicatedName.parse(key).isChild()) {
            invalidateRoutes(key);
        }
    }

    /**
     * Makes the other nodes forget where a deleted actor was. A spawn sends no spec to an actor whose location is
     * known, so it would not create the next actor of that name. Sends on the calling thread, because the deleting
     * handler's reply could overtake a task on the loop. Thread-safe.
     */
    public void invalidateRoutes(String name) {
        view.others().forEach(each -> NamedTargets.sendNotFound(links.to(each), name));
    }

    /** Lets spawns send their spec again, so that they recreate an actor whose creation was lost. */
    private void forgetLocations() {
        view.others().forEach(each -> targets.invalidate(links.to(each)));
    }

    private OwnershipService createOwners(Authority registers) {
        var shared = actorJournal.sharedStates();
        var owners = new OwnershipService(
                storageId,
                registers,
                loop,
                replicaStore,
                journal,
                settings,
                network,
                actors,
                shared,
                this::forgetLocations,
                hold);
        coordinated.start(owners);
        return owners;
    }

    // ---- lifecycle

    /**
     * Starts the components once the transport is running.
     *
     * @param whenPermitted runs a task once this node may write to an external coordination store
     */
    public void start(Consumer<Runnable> whenPermitted) {
        staleCheck.start();
        waker.start();
        var owners = coordinated.owners();
        if (coordination instanceof ExternalAuthority external && owners != null) {
            whenPermitted.accept(() -> external.verify(() -> startOwning(owners)));
            role.startReadinessCheck(
                    new StartupReadiness(storageId, owners, () -> !owners.hasSurveyedPeers(), () -> true, loop));
        }
    }

    private void startOwning(OwnershipService owners) {
        staleCheck.whenDecided(isCurrent -> {
            if (isCurrent) {
                owners.start();
                singletons.start(settings.leaseNanos());
            } else {
                owners.startWithoutOwning();
                network.announceStale();
            }
        });
    }

    /** Lets this node own shards once these founders have met. Blocks on the journal. Call it once, on any thread. */
    public void bootstrap(List<NodeAddress> founders) {
        var registers = embeddedAuthority.startProposer(random, settings.leaseNanos());
        var owners = createOwners(registers);
        startOwning(owners);
        embeddedAuthority.bootstrap(founders, agreed -> {
            registers.adopt(VoterConfig.of(agreed));
            owners.bootstrapped(agreed);
        });
        var replacer = new FounderReplacer(
                storageId,
                founders,
                embeddedAuthority,
                storages,
                owners::isOnRoster,
                owners::refreshRoster,
                loop,
                settings.replaceAfterNanos());
        var readiness = new StartupReadiness(storageId, owners, replacer::isNextCandidate, replacer::hasMajority, loop);
        loop.execute(() -> {
            role.startReplacer(replacer);
            embeddedAuthority.whenVotersLearned(readiness::update);
            role.startReadinessCheck(readiness);
        });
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

    /** Hands the replicas of {@code ONE} actors to the remaining nodes. Call it after the actors have stopped. */
    public void handOverVersions(Runnable onDone) {
        announceLeaving();
        eventual.leave(onDone);
    }

    /** Tells the peers to stop sending here. */
    void announceLeaving() {
        view.others().forEach(each -> links.to(each).send(out -> out.writeByte(ItemKind.LEAVING)));
    }

    /** Handles a peer's announcement that it has handed over all its shards. */
    public void onPeerLeaving(PeerLink from) {
        locator.onPeerLeaving(from.peer());
        eventual.onPeerLeaving(from.peer());
        targets.invalidate(from);
    }

    public void stop() {
        waker.stop();
        var owners = coordinated.owners();
        if (owners != null) {
            owners.stop();
        }
        coordination.stop();
        role.stop();
    }

    // ---- queries

    /** Returns why this node must not host replicas, if its journal is stale or foreign. Thread-safe. */
    public Optional<String> journalProblem() {
        return staleCheck.problem();
    }

    /** Returns the shard owners, or null while there is no coordination store. Thread-safe. */
    public @Nullable OwnershipService owners() {
        return coordinated.owners();
    }

    /** Returns the current or last addresses of the founders, or an empty list before they have met. */
    public List<String> founders() {
        return embeddedAuthority.voters().voters().stream()
                .map(each -> each == storageId ? storages.ownName() : storages.nameOf(each))
                .toList();
    }

    /** Reads what this node has of an actor's state. The future completes on any thread. */
    public CompletableFuture<Stored> peekState(String key) {
        return actorJournal
                .peek(ReplicatedName.parse(key))
                .thenApply(entries -> new Stored(entries.size(), ReplicatedEntry.unwrap(entries)));
    }

    // ---- components: thread-safe to get

    public long storageId() {
        return storageId;
    }

    public PeerStorages storages() {
        return storages;
    }

    public EmbeddedAuthority embeddedAuthority() {
        return embeddedAuthority;
    }

    public StartupHold hold() {
        return hold;
    }

    public CoordinationRole role() {
        return role;
    }

    public ReplicatedActors actors() {
        return actors;
    }

    public ReplicaWaker waker() {
        return waker;
    }

    public ReplicatedActorLocator locator() {
        return locator;
    }

    public ScopeConflictCheck scopeCheck() {
        return scopeCheck;
    }

    public ReplicaNetwork network() {
        return network;
    }

    public KeyQueries keyQueries() {
        return keyQueries;
    }

    GenerationJournal journal() {
        return journal;
    }

    ReplicaStore replicaStore() {
        return replicaStore;
    }

    VersionStore versions() {
        return versions;
    }

    ReplicaActivator activator() {
        return activator;
    }
}
