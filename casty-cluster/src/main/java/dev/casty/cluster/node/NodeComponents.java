package dev.casty.cluster.node;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.directory.DirectoryServices;
import dev.casty.cluster.failure.AskFailures;
import dev.casty.cluster.link.MemberRoles;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.link.Relays;
import dev.casty.cluster.link.RequestKind;
import dev.casty.cluster.membership.MembershipChange;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.membership.SwimSettings;
import dev.casty.cluster.messaging.ExportTable;
import dev.casty.cluster.messaging.InboundMessages;
import dev.casty.cluster.messaging.InboundReplies;
import dev.casty.cluster.messaging.LocalActorLookup;
import dev.casty.cluster.messaging.LostMessages;
import dev.casty.cluster.messaging.MessageLimits;
import dev.casty.cluster.messaging.MessageTables;
import dev.casty.cluster.messaging.OutboundMessages;
import dev.casty.cluster.messaging.OutboundReplies;
import dev.casty.cluster.messaging.PendingAsks;
import dev.casty.cluster.messaging.RemoteBarriers;
import dev.casty.cluster.ownership.OwnershipSettings;
import dev.casty.cluster.ownership.StartupHold;
import dev.casty.cluster.routing.ClusteredActorFactory;
import dev.casty.cluster.routing.DistributedDeadlockDetector;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.routing.ForwardingBudget;
import dev.casty.cluster.routing.HandoverOrdering;
import dev.casty.cluster.routing.NamedTarget;
import dev.casty.cluster.routing.NamedTargets;
import dev.casty.cluster.routing.PendingReactivations;
import dev.casty.cluster.routing.PendingSpawns;
import dev.casty.cluster.routing.ProgramCompatibility;
import dev.casty.cluster.routing.RecentTargets;
import dev.casty.cluster.routing.RefCodec;
import dev.casty.cluster.routing.RemoteWatches;
import dev.casty.cluster.routing.RouteOrder;
import dev.casty.cluster.routing.TargetContext;
import dev.casty.cluster.sharding.ScopeExchange;
import dev.casty.cluster.sharding.ShardContext;
import dev.casty.cluster.sharding.ShardServices;
import dev.casty.cluster.sharding.StopAnnouncer;
import dev.casty.cluster.transport.JournalKind;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.transport.Transport;
import dev.casty.cluster.view.MembershipView;
import dev.casty.journal.SharedJournal;
import dev.casty.runtime.actor.host.HostedSystem;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.actor.host.SystemConfig;
import dev.casty.runtime.durable.spec.TypeIndex;
import dev.casty.spi.ActorType;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates and connects the components of one node. {@link PeerEventDispatcher} and
 * {@link ClusterHost} pass events from other nodes and from local actors to these components.
 */
final class NodeComponents {
    /** The interval of the directory's anti-entropy comparison, in protocol periods. */
    private static final int PERIODS_TO_COMPARE = 5;

    private static final long POLL_NANOS = 1_000_000;

    final ActorSystem system;
    final Transport transport;
    final Loop loop;
    final Peer self;
    private final SwimSettings swim;
    final OwnershipSettings settings;
    final StorageMode mode;
    final PeerEventDispatcher peers;
    final MembershipView view;
    final Set<String> ownRoles;
    final Optional<String> ownZone;
    final MemberRoles roles;
    final Relays detours;
    final PeerLinks links;
    final HostedSystem local;
    final PendingAsks pending = new PendingAsks();
    final RemoteBarriers barriers = new RemoteBarriers();
    final RouteOrder order = new RouteOrder(this::targets);
    final RemoteWatches watches = new RemoteWatches(order);
    private final HandoverOrdering handovers = new HandoverOrdering();
    final LostMessages lost;
    final NamedTargets targets;
    final DirectoryServices directory;
    final ShardServices sharding;
    final StopAnnouncer stops;
    final PeerDiscovery discovery;
    final InspectionRequests inspection;
    final RequestChannel admin;
    final RequestChannel transactions;
    final NodeShards shards;
    final DistributedDeadlockDetector deadlocks;
    final ItemDispatcher items;
    /** Null until the sharded actors' components exist. A reminder may reactivate a local actor before that. */
    private volatile @Nullable ScopeExchange scopes;

    private volatile SeedStatus seeds;
    private volatile List<NodeAddress> contactAddresses = List.of();
    final ConnectFailureLog connectFailures;
    final ProgramCompatibility match;
    /** Whether the node is leaving, so that its actors without a shard stop in order to restart elsewhere. */
    private volatile boolean leaving;

    private volatile boolean closing;

    /** Creates the components. Blocks while it recovers their state from the journal. */
    @SuppressWarnings("this-escape") // nothing calls back before the start
    NodeComponents(
            ActorSystem system,
            ClusterConfig config,
            SystemConfig localConfig,
            Transport transport,
            Platform platform,
            TypeIndex types,
            Consumer<MembershipChange> listener) {
        this.system = system;
        ownRoles = config.roles();
        ownZone = config.zone();
        this.transport = transport;
        loop = transport.loop();
        peers = new PeerEventDispatcher(this, listener);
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
        var random = platform.random();
        var limits = new MessageLimits(config.maxMessageBytes());
        // With a shared journal the uid doubles as the storage ID, which must be positive.
        long uid = config.journal() instanceof SharedJournal ? random.nextLong(1, Long.MAX_VALUE) : random.nextLong();
        self = new Peer(transport.address(), uid);
        seeds = new SeedStatus(self.address(), List.of());

        // Messaging between nodes.
        view = new MembershipView(transport, self, swim, random, peers);
        var exports = new ExportTable();
        var refs = new RefCodec(self, exports, types, this::targets, RefCodec.Use.MESSAGES);
        var refsInSpecs = new RefCodec(self, exports, types, this::targets, RefCodec.Use.SPECS);
        var refsInOwnStates = new RefCodec(self, exports, types, this::targets, RefCodec.Use.OWN_STATES);
        var refsInShards = new RefCodec(self, exports, types, this::targets, RefCodec.Use.SHARDED_STATES);
        var failures = new AskFailures(types, refs);
        local = HostedSystem.start(
                localConfig, platform, new ClusterHost(this, refsInOwnStates, refsInShards, failures, handovers));
        mode = StorageMode.of(local.ownJournal(), config.authority());
        connectFailures = new ConnectFailureLog(local::wallMillis);
        detours = new Relays(transport, view);
        links = new PeerLinks(transport, detours, self, local, limits.maxItemBytes(), peers);
        links.introductions().declare(ownZone.orElse(""), ownRoles);
        roles = new MemberRoles(self, view, links.introductions());
        var tables = new MessageTables();
        lost = new LostMessages(tables, refs, local);
        var replies = new OutboundReplies(loop, refs, limits, local, failures);

        // Routing to actors.
        var context = new TargetContext(
                self,
                system,
                local,
                loop,
                links,
                tables,
                refs,
                limits,
                new OutboundMessages(pending, refs, limits, order),
                replies,
                barriers,
                handovers,
                watches,
                this::locate,
                new RecentTargets(loop, settings.takeoverNanos()),
                new PendingReactivations(loop),
                new ForwardingBudget(),
                settings.takeoverNanos());
        targets = new NamedTargets(context, mode.sharesJournal());
        match = new ProgramCompatibility(types);
        local.setOtherReleases(() -> match.otherReleases(peer -> view.isLive(peer) || view.isStalled(peer)));
        PendingSpawns.serve(targets);
        var factory = new ClusteredActorFactory(local, types, refsInSpecs, match);

        // Actors without a shard.
        directory = DirectoryServices.create(
                context,
                view,
                factory,
                targets,
                this::checkScope,
                random,
                swim.fanout(),
                PERIODS_TO_COMPARE * swim.periodNanos());
        var journal = mode.privateJournal();
        if (journal != null) {
            directory.registrar().recover(journal);
        }

        // Sharded actors.
        var shardContext = new ShardContext(
                context,
                transport,
                view,
                factory,
                targets,
                random,
                settings,
                this::isClosing,
                roles.isMain() ? new StartupHold(localConfig.holdsBackgroundWork()) : StartupHold.permanent());
        sharding = mode.createStorage(shardContext).services();
        scopes = sharding.scopes();
        if (journal != null) {
            sharding.recoverScopes(journal);
        }
        stops = new StopAnnouncer(shardContext, sharding.holders(), directory.registrar());
        shards = new NodeShards(sharding, loop);
        discovery = switch (mode) {
            case StorageMode.WithFounders _ -> PeerDiscovery.SEEDS_ONLY;
            case StorageMode.WithAuthority external -> new AddressBookDiscovery(this, external.authority());
            case StorageMode.WithSharedJournal shared -> new SharedJournalDiscovery(this, shared, config.clusterId());
        };
        transport.identity().setJournalKind(mode.sharesJournal() ? JournalKind.SHARED : JournalKind.OWN);

        // Incoming messages.
        inspection = new InspectionRequests(view, links.requests(), platform.callbacks(), limits);
        admin = new RequestChannel(view, context, RequestKind.ADMIN, local::answerAdmin);
        transactions = new RequestChannel(view, context, RequestKind.TRANSACTION, local::answerTransaction);
        var actors = new LocalActorLookup(exports, directory.cells(), sharding.actors(), handovers::queueFor);
        deadlocks = new DistributedDeadlockDetector(context, actors);
        items = new ItemDispatcher(
                actors,
                new InboundMessages(self.address(), actors, tables, refs, replies, order),
                new InboundReplies(pending, exports, tables, refs, local, failures),
                barriers,
                watches,
                deadlocks,
                targets,
                directory,
                sharding,
                links);
    }

    // ---- components

    /** For the components that are created before the targets. */
    private NamedTargets targets() {
        return targets;
    }

    long periodNanos() {
        return swim.periodNanos();
    }

    SeedStatus seeds() {
        return seeds;
    }

    /** Returns whether the cluster may place actors of a class on this node. */
    boolean hosts(ActorType<?, ?> type) {
        return ownRoles.contains(type.role());
    }

    private void checkScope(String path, EncodedSpec wanted, Consumer<@Nullable Supplier<AskException>> done) {
        sharding.scopeCheck().check(path, wanted, done);
    }

    /** Records that an actor without a shard uses this node's journal. Thread-safe. */
    void onStoring(String path) {
        var exchange = scopes;
        if (exchange != null) {
            exchange.onStoring(path);
        }
    }

    private void locate(NamedTarget target) {
        (target.isSharded() ? sharding.locator() : directory.lookup()).locate(target);
    }

    /**
     * Returns whether all asks up to this ID are answered, and no message to a moved actor is in flight. Thread-safe.
     */
    boolean isDrained(long lastAsk) {
        return pending.isAnswered(lastAsk)
                && barriers.isEmpty()
                && !sharding.locator().isSearching();
    }

    // ---- lifecycle

    /** Sets the addresses to contact. Call it before the transport starts. */
    void setSeeds(List<NodeAddress> addresses) {
        var unverified = discovery.unverified();
        contactAddresses =
                addresses.stream().filter(each -> !unverified.contains(each)).toList();
        seeds = new SeedStatus(self.address(), addresses, each -> unverified.contains(each) && discovery.isStale(each));
    }

    /** Starts the protocols and periodic tasks. Runs on the event loop. */
    void start() {
        view.join(contactAddresses);
        directory.antiEntropy().start();
        sharding.start(discovery::whenPermitted);
        discovery.start();
        new Housekeeping(this, swim).schedule();
    }

    /** Starts the membership protocol with these nodes and the seeds. Runs on the event loop. */
    void introduceTo(List<NodeAddress> addresses) {
        var all = new LinkedHashSet<>(addresses);
        all.addAll(contactAddresses);
        view.join(List.copyOf(all));
    }

    /** Marks the node as leaving, so that its actors stay registered when they stop. Thread-safe. */
    void markLeaving() {
        leaving = true;
    }

    /** Marks the node as closing, so that incoming frames are ignored. Thread-safe. */
    void markClosing() {
        closing = true;
    }

    boolean isClosing() {
        return closing;
    }

    boolean isLeaving() {
        return leaving;
    }

    /** Shuts down the links, and releases all callers that wait for capacity or for a reply. Runs on the event loop. */
    void shutDownLinks() {
        links.close();
        for (var link : links.all()) {
            peers.failAsks(link.peer(), self.address() + " was closed in the meantime");
        }
        targets.close();
    }

    /** Blocks until a condition holds, and returns false on timeout. Must not be called on the event loop. */
    boolean await(long nanos, BooleanSupplier condition) {
        long deadline = local.nanoTime() + nanos;
        while (!condition.getAsBoolean()) {
            if (local.nanoTime() - deadline >= 0) {
                return false;
            }
            local.park(POLL_NANOS);
        }
        return true;
    }
}
