package dev.casty.cluster.node;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.admission.ClusterIdCheck;
import dev.casty.cluster.directory.DirectoryServices;
import dev.casty.cluster.failure.AskFailures;
import dev.casty.cluster.link.Detours;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.messaging.Barriers;
import dev.casty.cluster.messaging.ExportTable;
import dev.casty.cluster.messaging.InboundMessages;
import dev.casty.cluster.messaging.InboundReplies;
import dev.casty.cluster.messaging.LocalActors;
import dev.casty.cluster.messaging.LostMessages;
import dev.casty.cluster.messaging.OutboundMessages;
import dev.casty.cluster.messaging.OutboundReplies;
import dev.casty.cluster.messaging.PendingAsks;
import dev.casty.cluster.ownership.AddressBook.Listing;
import dev.casty.cluster.ownership.StartupHold;
import dev.casty.cluster.replicas.ReplicationServices;
import dev.casty.cluster.replicas.SharedJournalView;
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
import dev.casty.cluster.transport.Lane;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.transport.Transport;
import dev.casty.cluster.view.MembershipView;
import dev.casty.runtime.host.HostedSystem;
import io.netty.buffer.ByteBuf;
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
    private final long forgetNanos;
    private final long compareNanos;
    private final long spreadNanos;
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
    /** Null unless all nodes share one journal. */
    private final @Nullable SharedJournalJoin sharedJoin;

    private final Inquiries inquiries;
    private final DeadlockDetector deadlocks;
    private final ItemDispatcher items;
    private volatile SeedSearch seeds;
    private volatile List<NodeAddress> given = List.of();
    /** The addresses that the shared journal listed before this node started. */
    private volatile List<NodeAddress> listed = List.of();

    private final Difficulties difficulties;
    private final ProgramMatch match;
    /** Whether the node is leaving, so that its actors without replicas stop in order to restart elsewhere. */
    private volatile boolean leaving;

    private volatile boolean closing;

    /** Makes them. Blocks while it reads what the journal has. */
    @SuppressWarnings("this-escape") // nothing calls back before the start
    Wiring(Node.Parts parts) {
        system = parts.system();
        transport = parts.transport();
        loop = transport.loop();
        peers = new PeerEvents(this, parts.listener());
        forgetNanos = parts.swim().forgetNanos();
        compareNanos = PERIODS_TO_COMPARE * parts.swim().periodNanos();
        spreadNanos = PERIODS_TO_SPREAD * parts.swim().periodNanos();
        var random = parts.seams().random();
        var limits = parts.limits();
        var types = parts.types();
        // With a shared journal the uid doubles as the number of the store, which must be positive.
        boolean isShared = parts.local().journal() instanceof StartingJournal starting && starting.isShared();
        self = new Peer(transport.address(), isShared ? random.nextLong(1, Long.MAX_VALUE) : random.nextLong());
        seeds = new SeedSearch(self.address(), List.of());

        // Messaging between nodes.
        view = new MembershipView(transport, self, parts.swim(), random, peers);
        var exports = new ExportTable();
        var refs = new RefCodec(self, exports, types, this::targets, RefCodec.Use.MESSAGES);
        var refsInSpecs = new RefCodec(self, exports, types, this::targets, RefCodec.Use.SPECS);
        var refsInOwnStates = new RefCodec(self, exports, types, this::targets, RefCodec.Use.OWN_STATES);
        var refsInReplicas = new RefCodec(self, exports, types, this::targets, RefCodec.Use.REPLICATED_STATES);
        var failures = new AskFailures(types, refs);
        local = HostedSystem.start(
                parts.local(),
                parts.seams(),
                new ActorEvents(this, refsInOwnStates, refsInReplicas, failures, handovers));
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
                parts.ownership().takeoverNanos());
        targets = new NamedTargets(context, sharesJournal());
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
                parts.swim().fanout(),
                compareNanos);
        var journal = local.ownJournal();
        if (journal != null && !sharesJournal()) {
            directory.registrations().recall(journal);
        }

        // Replicated actors.
        replication = new ReplicationServices(
                context,
                transport,
                view,
                factory,
                targets,
                handovers,
                refs,
                limits,
                random,
                parts.ownership(),
                parts.authority(),
                this::isClosing,
                new StartupHold(parts.local().holdsBackgroundWork()));
        sharedJoin = journal instanceof SharedJournalView shared
                ? new SharedJournalJoin(this, shared.journal(), parts)
                : null;
        transport.origin().setJournalKind(sharedJoin == null ? JournalKind.OWN : JournalKind.SHARED);

        // Incoming messages.
        inquiries = new Inquiries(view, links, parts.seams().callbacks(), limits, replication::answersInquiries);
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

    /** Whether all nodes share one journal. */
    boolean sharesJournal() {
        return local.ownJournal() instanceof SharedJournalView;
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

    /** Finds the addresses that the authority lists. On the loop, before the start. */
    void findListed(Consumer<List<NodeAddress>> found) {
        if (sharedJoin == null) {
            replication.findNodes(listings -> found.accept(addressesOf(listings)));
        } else {
            sharedJoin.findListings(listings -> {
                listed = addressesOf(listings);
                found.accept(listed);
            });
        }
    }

    private static List<NodeAddress> addressesOf(List<Listing> listings) {
        return listings.stream().map(Listing::address).toList();
    }

    /** These nodes will be looked for. Before the transport starts. */
    void lookFor(List<NodeAddress> addresses) {
        // The journal may be a copy, so the nodes that it lists are left to the discovery, even if they are seeds.
        var unproven = listed;
        given = addresses.stream().filter(each -> !unproven.contains(each)).toList();
        seeds = new SeedSearch(
                self.address(),
                addresses,
                each -> sharedJoin != null
                        && unproven.contains(each)
                        && sharedJoin.discovery().isStale(each));
    }

    /** Returns whether a frame may be processed now, which requires that its sender shares this node's journal, if any. */
    boolean lets(Peer from, Lane lane, ByteBuf frame) {
        return sharedJoin == null || sharedJoin.discovery().lets(from, lane, frame);
    }

    /** Returns the check of the cluster id; null unless all nodes share one journal. */
    @Nullable
    ClusterIdCheck clusterIdCheck() {
        return sharedJoin == null ? null : sharedJoin.clusterId();
    }

    /** Begins what happens by itself. On the loop. */
    void start() {
        view.join(given);
        directory.comparisons().start();
        deadlocks.start();
        replication.start(sharedJoin == null ? Runnable::run : sharedJoin.clusterId()::whenAccepted);
        if (sharedJoin != null) {
            sharedJoin.clusterId().whenAccepted(sharedJoin.discovery()::start);
        } else if (!replication.hasFounders()) {
            loop.schedule(compareNanos / PERIODS_TO_COMPARE, this::findNodes);
        }
        loop.schedule(compareNanos, this::forgetOld);
    }

    /** Others may have begun at the same time, or been away when this one did. */
    private void findNodes() {
        replication.findNodes(found -> {
            if (!found.isEmpty()) {
                introduceTo(addressesOf(found));
            }
            loop.schedule(compareNanos, this::findNodes);
        });
    }

    /** Starts the membership protocol with these nodes and the seeds. On the loop. */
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
        directory.registrations().forgetOld(spreadNanos, forgetNanos);
        targets.dropUnused();
        links.sweep(view, link -> {
            if (link.isReachable()) {
                peers.gone(link.peer());
            }
            released.add(link.peer());
        });
        released.removeIf(this::isOver);
        loop.schedule(compareNanos, this::forgetOld);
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
