package dev.casty.cluster.replicas;

import dev.casty.cluster.Consistency;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.authority.register.Charter;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.messaging.Limits;
import dev.casty.cluster.ownership.Owners;
import dev.casty.cluster.ownership.OwnershipSettings;
import dev.casty.cluster.ownership.StartupHold;
import dev.casty.cluster.replication.ReplicaName;
import dev.casty.cluster.replication.SharedStates;
import dev.casty.cluster.replication.Store;
import dev.casty.cluster.routing.ActorFactory;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.routing.Handovers;
import dev.casty.cluster.routing.NamedTargets;
import dev.casty.cluster.routing.ScopeCheck;
import dev.casty.cluster.routing.TargetContext;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.transport.Transport;
import dev.casty.cluster.view.MembershipView;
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
 * takes a call of {@link #found}. Confined to the event loop unless stated otherwise.
 */
public final class ReplicationServices {
    private final Loop loop;
    private final PeerLinks links;
    private final MembershipView view;
    private final NamedTargets targets;
    private final RandomGenerator random;
    private final OwnershipSettings settings;
    private final StartupHold hold;
    private final long store;
    private final AgingJournal journal;
    private final Store copies;
    /** Exists in every mode, because it also recognizes the peers of a cluster that has founders. */
    private final EmbeddedAuthority authority;

    private final JournalTrust.Memory coordination;
    private final JournalTrust trust;
    private final StoreLocations stores;
    private final Participation participation = new Participation();
    private final StateJournal actorJournal;
    private final ReplicatedCells cells;
    private final CoordinatedReplicas coordinated;
    private final UncoordinatedReplicas uncoordinated;
    private final Singletons singletons;
    private final SleepingReplicas sleeping;
    private final ScopeInquiry scopes;
    private final ReplicaNetwork network;
    private final OwnerSearch search;

    /** Creates the components. Blocks while it recovers their state from the journal. */
    @SuppressWarnings("this-escape") // no actor starts before the node does
    public ReplicationServices(
            StorageMode mode,
            TargetContext context,
            Transport transport,
            MembershipView view,
            ActorFactory factory,
            NamedTargets targets,
            Handovers handovers,
            Addresses addresses,
            Limits limits,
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
        store = mode.sharesJournal() ? self.uid() : StoreNumber.of(storage, random);
        journal = new AgingJournal(storage, loop);
        stores = new StoreLocations(self, view);
        var wakeUps = new PendingWakeUps(this::strategyOf, stores::takesPart, context.local()::isWakeUpPostponed, loop);
        sleeping = new SleepingReplicas(context.local(), storage, wakeUps, loop);
        copies = Store.open(journal, loop, ReplicatedEntry::wakeMillis, sleeping::changed);

        // Coordination.
        authority = new EmbeddedAuthority(self, store, stores, transport, journal, privateJournal != null);
        if (mode instanceof StorageMode.External external) {
            coordination = new ExternalAuthority(external.authority(), journal, loop, transport.origin(), random, name);
        } else {
            ExternalAuthority.requireNone(journal, name);
            coordination = authority;
        }
        trust = new JournalTrust(store, journal, loop, coordination, name);

        // Actors.
        if (mode instanceof StorageMode.WithSharedJournal shared) {
            var states = new SharedStates(shared.view().journal(), loop, ReplicatedEntry::wakeMillis, sleeping::expect);
            actorJournal = new SharedStateJournal(states, this::strategyOf, this::specOf, closing, this::onDeletion);
        } else {
            actorJournal = new ReplicatedJournal(
                    this::strategyOf, this::specOf, loop, limits, storage.wakesActors(), closing, this::onDeletion);
        }
        cells = new ReplicatedCells(context, factory, targets, handovers, this::strategyOf, settings, actorJournal);
        var versions = UncoordinatedStore.open(journal, loop, sleeping::changed);
        scopes = new ScopeInquiry(new KeptStates(actorJournal, privateJournal), links, view, loop, self);
        // In a shared journal all durable actors have the same scope.
        ScopeCheck check = mode.sharesJournal() ? (path, spec, done) -> done.accept(null) : scopes;
        var activator = new Activations(cells, check, loop, self.address(), limits.maxMessageBytes());
        var hints = new OwnerHints();
        coordinated =
                new CoordinatedReplicas(self.address(), copies, activator, hints, context.local(), authority::lacking);
        uncoordinated = new UncoordinatedReplicas(store, context, view, stores, versions, limits, cells, activator);
        singletons = new Singletons(loop, copies, coordinated, actorJournal, closing);
        network = new ReplicaNetwork(
                authority, stores, links, coordinated, uncoordinated, singletons, scopes, factory.match(), mode);
        search = new OwnerSearch(store, context, stores, hints, this::strategyOf, addresses, limits);

        switch (mode) {
            case StorageMode.WithFounders founders -> {} // deferred until the founders are known
            case StorageMode.WithAuthority external -> createOwners(external.authority());
            case StorageMode.WithSharedJournal shared ->
                shared.view().owns(createOwners(shared.authority())::ownedRanges);
        }
    }

    private Replicas strategyOf(ReplicaName name) {
        return name.consistency() == Consistency.ONE ? uncoordinated : coordinated;
    }

    private @Nullable EncodedSpec specOf(String key) {
        return cells.spec(key);
    }

    /** Runs before the deletion is written, and therefore before the handler's reply is sent. */
    private void onDeletion(String key) {
        if (!ReplicaName.parse(key).isChild()) {
            invalidateRoutes(key);
        }
    }

    /**
     * Makes the other nodes forget where a deleted actor was. A spawn sends no spec to an actor whose location is
     * known, so it would not create the next actor of that name. Thread-safe.
     */
    public void invalidateRoutes(String name) {
        loop.execute(() -> view.others().forEach(each -> NamedTargets.sayNowhere(links.to(each), name)));
    }

    /** Lets spawns send their spec again, so that they recreate an actor whose creation was lost. */
    private void forgetLocations() {
        view.others().forEach(each -> targets.forget(links.to(each)));
    }

    private Owners createOwners(Authority registers) {
        var shared = actorJournal.sharedStates();
        var owners = new Owners(
                store, registers, loop, copies, journal, settings, network, cells, shared, this::forgetLocations, hold);
        coordinated.begin(owners);
        return owners;
    }

    // ---- lifecycle

    /**
     * Starts the components once the transport is running.
     *
     * @param whenPermitted runs a task once this node may write to an external coordination store
     */
    public void start(Consumer<Runnable> whenPermitted) {
        trust.begin();
        sleeping.begin();
        var owners = coordinated.owners();
        if (coordination instanceof ExternalAuthority external && owners != null) {
            whenPermitted.accept(() -> external.begin(() -> startOwning(owners)));
            participation.arrive(new Arrival(store, owners, () -> false, () -> true, loop));
        }
    }

    private void startOwning(Owners owners) {
        trust.whenDecided(isCurrent -> {
            if (isCurrent) {
                owners.begin();
                singletons.begin(settings.leaseNanos());
            } else {
                owners.standAside();
                network.withdraw();
            }
        });
    }

    /** Lets this node own shards once these founders have met. Blocks on the journal. Call it once, on any thread. */
    public void found(List<NodeAddress> founders) {
        var registers = authority.begin(random, settings.leaseNanos());
        var owners = createOwners(registers);
        startOwning(owners);
        authority.found(founders, agreed -> {
            registers.follow(Charter.of(agreed));
            owners.founded(agreed);
        });
        var replacer = new FounderSeats(
                store, founders, authority, stores, owners::isAgreed, loop, settings.replaceAfterNanos());
        var readiness = new Arrival(store, owners, replacer::isNext, replacer::hasMajority, loop);
        loop.execute(() -> {
            participation.sit(replacer);
            authority.whenLearnt(readiness::look);
            participation.arrive(readiness);
        });
    }

    /** Hands over all shards and the founder seat, and then tells the peers to stop sending here. */
    public void leave(Runnable onDone) {
        var owners = coordinated.owners();
        if (owners == null) {
            onDone.run();
            return;
        }
        owners.leave(() -> participation.giveSeat(() -> {
            announceLeaving();
            onDone.run();
        }));
    }

    /** Aborts a {@link #leave} that has timed out, and reports what was not handed over. */
    public void abandon(Consumer<String> onDone) {
        var owners = coordinated.owners();
        if (owners != null) {
            var leftBehind = owners.leftBehind();
            owners.abandon(() -> {
                announceLeaving();
                onDone.accept(leftBehind);
            });
        }
    }

    /** Releases the lease of the last node, so that the next node to start need not wait for it to expire. */
    public void resign(Runnable onDone) {
        var owners = coordinated.owners();
        if (owners == null) {
            onDone.run();
        } else {
            owners.abandon(onDone);
        }
    }

    /** Hands the replicas of {@code ONE} actors to the remaining nodes. Call it after the actors have stopped. */
    public void leaveVersions(Runnable onDone) {
        announceLeaving();
        uncoordinated.leave(onDone);
    }

    private void announceLeaving() {
        view.others().forEach(each -> links.to(each).say(out -> out.writeByte(ItemKind.LEAVING)));
    }

    /** Handles a peer's announcement that it has handed over all its shards. */
    public void leaving(PeerLink from) {
        search.leaving(from.peer());
        uncoordinated.leaves(from.peer());
        targets.forget(from);
    }

    public void stop() {
        sleeping.stop();
        var owners = coordinated.owners();
        if (owners != null) {
            owners.stop();
        }
        coordination.stop();
        participation.stop();
    }

    // ---- queries

    /** Returns why this node must not host replicas, if its journal is stale or foreign. Thread-safe. */
    public Optional<String> outdated() {
        return trust.outdated();
    }

    /** Returns the shard owners, or null while there is no coordination store. Thread-safe. */
    public @Nullable Owners owners() {
        return coordinated.owners();
    }

    /** Returns the current or last addresses of the founders, or an empty list before they have met. */
    public List<String> founders() {
        return authority.charter().stores().stream()
                .map(each -> each == store ? stores.ownName() : stores.nameOf(each))
                .toList();
    }

    /** Reads what this node has of an actor's state. The future completes on any thread. */
    public CompletableFuture<Stored> look(String key) {
        return actorJournal
                .peek(ReplicaName.parse(key))
                .thenApply(entries -> new Stored(entries.size(), ReplicatedEntry.unwrap(entries)));
    }

    // ---- components: thread-safe to get

    public long storageId() {
        return store;
    }

    public StoreLocations storages() {
        return stores;
    }

    public EmbeddedAuthority authority() {
        return authority;
    }

    public StartupHold hold() {
        return hold;
    }

    public Participation participation() {
        return participation;
    }

    public ReplicatedCells actors() {
        return cells;
    }

    public SleepingReplicas waker() {
        return sleeping;
    }

    public OwnerSearch search() {
        return search;
    }

    public ScopeInquiry scopes() {
        return scopes;
    }

    public ReplicaNetwork network() {
        return network;
    }
}
