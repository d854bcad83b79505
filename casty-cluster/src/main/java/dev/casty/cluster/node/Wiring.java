package dev.casty.cluster.node;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.directory.DirectoryServices;
import dev.casty.cluster.failure.AskFailures;
import dev.casty.cluster.link.Detours;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.membership.Change;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.membership.SwimSettings;
import dev.casty.cluster.messaging.Barriers;
import dev.casty.cluster.messaging.ExportTable;
import dev.casty.cluster.messaging.InboundMessages;
import dev.casty.cluster.messaging.InboundReplies;
import dev.casty.cluster.messaging.Limits;
import dev.casty.cluster.messaging.LocalActors;
import dev.casty.cluster.messaging.LostMessages;
import dev.casty.cluster.messaging.OutboundMessages;
import dev.casty.cluster.messaging.OutboundReplies;
import dev.casty.cluster.messaging.PendingAsks;
import dev.casty.cluster.ownership.OwnershipSettings;
import dev.casty.cluster.ownership.StartupHold;
import dev.casty.cluster.replicas.ReplicationServices;
import dev.casty.cluster.replicas.StorageMode;
import dev.casty.cluster.routing.ActorFactory;
import dev.casty.cluster.routing.DeadlockDetector;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.routing.Handovers;
import dev.casty.cluster.routing.NamedTarget;
import dev.casty.cluster.routing.NamedTargets;
import dev.casty.cluster.routing.ProgramMatch;
import dev.casty.cluster.routing.RefCodec;
import dev.casty.cluster.routing.RemoteWatches;
import dev.casty.cluster.routing.TargetContext;
import dev.casty.cluster.transport.JournalKind;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.transport.Transport;
import dev.casty.cluster.view.MembershipView;
import dev.casty.journal.SharedJournal;
import dev.casty.runtime.host.HostedSystem;
import dev.casty.runtime.host.Seams;
import dev.casty.runtime.host.SystemConfig;
import dev.casty.runtime.host.TypeIndex;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates and connects the components of one node, and runs its periodic housekeeping. {@link PeerEvents} and
 * {@link ActorEvents} pass events from other nodes and from local actors to these components.
 */
final class Wiring {
    /** The interval of the directory's anti-entropy comparison, in protocol periods. */
    private static final int PERIODS_TO_COMPARE = 5;
    /** The most periods until all members know of a registration, by when each has compared several times. */
    private static final int PERIODS_TO_SPREAD = 50;

    private final ActorSystem system;
    private final Transport transport;
    private final Loop loop;
    private final Peer self;
    private final SwimSettings swim;
    private final OwnershipSettings settings;
    private final StorageMode mode;
    private final PeerEvents peers;
    /** The peers whose link was removed, but which may still return. */
    private final Set<Peer> released = new HashSet<>();

    private final MembershipView view;
    private final Detours detours;
    private final PeerLinks links;
    private final HostedSystem local;
    private final PendingAsks pending = new PendingAsks();
    private final Barriers barriers = new Barriers();
    private final RemoteWatches watches = new RemoteWatches();
    private final Handovers handovers = new Handovers();
    private final LostMessages lost;
    private final NamedTargets targets;
    private final DirectoryServices directory;
    private final ReplicationServices replication;
    private final PeerDiscovery discovery;
    private final Inquiries inquiries;
    private final DeadlockDetector deadlocks;
    private final ItemDispatcher items;
    private volatile SeedSearch seeds;
    private volatile List<NodeAddress> given = List.of();
    private final Difficulties difficulties;
    private final ProgramMatch match;
    /** Whether the node is leaving, so that its actors without replicas stop in order to restart elsewhere. */
    private volatile boolean leaving;

    private volatile boolean closing;

    /** Creates the components. Blocks while it recovers their state from the journal. */
    @SuppressWarnings("this-escape") // nothing calls back before the start
    Wiring(
            ActorSystem system,
            ClusterConfig config,
            SystemConfig localConfig,
            Transport transport,
            Seams seams,
            TypeIndex types,
            Consumer<Change> listener) {
        this.system = system;
        this.transport = transport;
        loop = transport.loop();
        peers = new PeerEvents(this, listener);
        swim = new SwimSettings(
                config.protocolPeriod().toNanos(),
                config.pingTimeout().toNanos(),
                config.fanout(),
                config.suspicionMultiplier(),
                config.forgetAfter().toNanos());
        settings = new OwnershipSettings(
                config.lease().toNanos(),
                config.quorumTimeout().toNanos(),
                config.replaceAfter().toNanos(),
                config.leaveTimeout().toNanos());
        var random = seams.random();
        var limits = new Limits(config.maxMessageBytes());
        // With a shared journal the uid doubles as the storage ID, which must be positive.
        long uid = config.journal() instanceof SharedJournal ? random.nextLong(1, Long.MAX_VALUE) : random.nextLong();
        self = new Peer(transport.address(), uid);
        seeds = new SeedSearch(self.address(), List.of());

        // Messaging between nodes.
        view = new MembershipView(transport, self, swim, random, peers);
        var exports = new ExportTable();
        var refs = new RefCodec(self, exports, types, this::targets, RefCodec.Use.MESSAGES);
        var refsInSpecs = new RefCodec(self, exports, types, this::targets, RefCodec.Use.SPECS);
        var refsInOwnStates = new RefCodec(self, exports, types, this::targets, RefCodec.Use.OWN_STATES);
        var refsInReplicas = new RefCodec(self, exports, types, this::targets, RefCodec.Use.REPLICATED_STATES);
        var failures = new AskFailures(types, refs);
        local = HostedSystem.start(
                localConfig, seams, new ActorEvents(this, refsInOwnStates, refsInReplicas, failures, handovers));
        mode = StorageMode.of(local.ownJournal(), config.authority());
        difficulties = new Difficulties(local::wallMillis);
        detours = new Detours(transport, view);
        links = new PeerLinks(transport, detours, self, local, limits.maxItemBytes(), peers);
        lost = new LostMessages(refs, local);
        var replies = new OutboundReplies(loop, refs, limits, local, failures);

        // Routing to actors.
        var context = new TargetContext(
                self,
                system,
                local,
                loop,
                links,
                new OutboundMessages(pending, refs, limits),
                replies,
                barriers,
                watches,
                this::locate,
                settings.takeoverNanos());
        targets = new NamedTargets(context, mode.sharesJournal());
        match = new ProgramMatch(types);
        var factory = new ActorFactory(local, types, refsInSpecs, match);

        // Actors without replicas.
        directory = new DirectoryServices(
                self,
                loop,
                view,
                links,
                factory,
                targets,
                handovers,
                local,
                refs,
                limits,
                this::checkScope,
                random,
                swim.fanout(),
                PERIODS_TO_COMPARE * swim.periodNanos());
        var journal = mode.privateJournal();
        if (journal != null) {
            directory.registrations().recall(journal);
        }

        // Replicated actors.
        replication = new ReplicationServices(
                mode,
                context,
                transport,
                view,
                factory,
                targets,
                handovers,
                refs,
                limits,
                random,
                settings,
                this::isClosing,
                new StartupHold(localConfig.holdsBackgroundWork()));
        discovery = switch (mode) {
            case StorageMode.WithFounders founders -> PeerDiscovery.SEEDS_ONLY;
            case StorageMode.WithAuthority external -> new AddressBookDiscovery(this, external.authority());
            case StorageMode.WithSharedJournal shared -> new SharedJournalJoin(this, shared, config.clusterId());
        };
        transport.origin().setJournalKind(mode.sharesJournal() ? JournalKind.SHARED : JournalKind.OWN);

        // Incoming messages.
        inquiries = new Inquiries(view, links, seams.callbacks(), limits, replication.storages()::answersInquiries);
        var actors = new LocalActors(exports, directory.cells(), replication.actors(), handovers::olderMail);
        deadlocks = new DeadlockDetector(self, loop, links, pending, actors);
        items = new ItemDispatcher(
                actors,
                new InboundMessages(self.address(), actors, refs, replies),
                new InboundReplies(pending, exports, refs, local, failures),
                barriers,
                watches,
                deadlocks,
                targets,
                directory,
                replication,
                inquiries);
    }

    // ---- components

    ActorSystem system() {
        return system;
    }

    Transport transport() {
        return transport;
    }

    Loop loop() {
        return loop;
    }

    Peer self() {
        return self;
    }

    PeerEvents peers() {
        return peers;
    }

    MembershipView view() {
        return view;
    }

    Detours detours() {
        return detours;
    }

    PeerLinks links() {
        return links;
    }

    ItemDispatcher items() {
        return items;
    }

    LostMessages lost() {
        return lost;
    }

    HostedSystem local() {
        return local;
    }

    NamedTargets targets() {
        return targets;
    }

    StorageMode mode() {
        return mode;
    }

    OwnershipSettings settings() {
        return settings;
    }

    long periodNanos() {
        return swim.periodNanos();
    }

    PeerDiscovery discovery() {
        return discovery;
    }

    DirectoryServices directory() {
        return directory;
    }

    ReplicationServices replication() {
        return replication;
    }

    Inquiries inquiries() {
        return inquiries;
    }

    ProgramMatch match() {
        return match;
    }

    Difficulties difficulties() {
        return difficulties;
    }

    SeedSearch seeds() {
        return seeds;
    }

    private void checkScope(String path, EncodedSpec wanted, Consumer<@Nullable Supplier<AskException>> done) {
        replication.scopes().check(path, wanted, done);
    }

    private void locate(NamedTarget target) {
        (target.isReplicated() ? replication.search() : directory.search()).locate(target);
    }

    PendingAsks pending() {
        return pending;
    }

    Barriers barriers() {
        return barriers;
    }

    RemoteWatches watches() {
        return watches;
    }

    /**
     * Returns whether all asks up to this ID are answered, and no message to a moved actor is in flight. Thread-safe.
     */
    boolean isQuiet(long lastAsk) {
        return pending.isAnswered(lastAsk)
                && barriers.isEmpty()
                && !replication.search().isSearching();
    }

    // ---- lifecycle

    /** Sets the addresses to contact. Call it before the transport starts. */
    void lookFor(List<NodeAddress> addresses) {
        var unverified = discovery.unverified();
        given = addresses.stream().filter(each -> !unverified.contains(each)).toList();
        seeds = new SeedSearch(self.address(), addresses, each -> unverified.contains(each) && discovery.isStale(each));
    }

    /** Starts the protocols and periodic tasks. Runs on the event loop. */
    void start() {
        view.join(given);
        directory.comparisons().start();
        deadlocks.start();
        replication.start(discovery::whenPermitted);
        discovery.start();
        loop.schedule(PERIODS_TO_COMPARE * swim.periodNanos(), this::forgetOld);
    }

    /** Starts the membership protocol with these nodes and the seeds. Runs on the event loop. */
    void introduceTo(List<NodeAddress> addresses) {
        var all = new LinkedHashSet<>(addresses);
        all.addAll(given);
        view.join(List.copyOf(all));
    }

    /** Marks the node as leaving, so that its actors stay registered when they stop. Thread-safe. */
    void leave() {
        leaving = true;
    }

    /** Marks the node as closing, so that incoming frames are ignored. Thread-safe. */
    void close() {
        closing = true;
    }

    boolean isClosing() {
        return closing;
    }

    boolean isLeaving() {
        return leaving;
    }

    /** Shuts down the links, and releases all callers that wait for capacity or for a reply. Runs on the event loop. */
    void end() {
        links.end();
        for (var link : links.all()) {
            peers.failAsks(link.peer(), self.address() + " was closed in the meantime");
        }
        targets.end();
    }

    /** Periodically drops the state of peers that will not return, and of actors that stopped long ago. */
    private void forgetOld() {
        directory.registrations().forgetOld(PERIODS_TO_SPREAD * swim.periodNanos(), swim.forgetNanos());
        targets.dropUnused();
        links.sweep(view, link -> {
            if (link.isReachable()) {
                peers.gone(link.peer());
            }
            released.add(link.peer());
        });
        released.removeIf(this::isOver);
        loop.schedule(PERIODS_TO_COMPARE * swim.periodNanos(), this::forgetOld);
    }

    /**
     * Returns whether a peer without a link is a member again or will never return; in the latter case its announcement
     * is dropped. It must be kept until then, because a peer that doesn't know it was declared dead won't announce
     * itself again. Another process at the same address proves nothing, since that may be the older one whose death has
     * not been detected yet.
     */
    private boolean isOver(Peer peer) {
        if (view.isLive(peer)) {
            return true;
        }
        if (view.remembers(peer)) {
            return false;
        }
        replication.network().forget(peer);
        return true;
    }
}
