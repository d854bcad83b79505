package dev.casty.cluster.link;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.transport.Transport;
import dev.casty.cluster.view.MembershipView;
import dev.casty.runtime.actor.host.HostedSystem;
import io.netty.buffer.ByteBuf;
import java.lang.ref.WeakReference;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The registry of a node's {@link PeerLink} objects, one per peer process.
 *
 * <p>A link is retained while its peer is a member or may rejoin. After that it is held weakly, so it lives only as
 * long as the local refs that use it.
 */
public final class PeerLinks {
    final Transport transport;
    final Relays relays;
    final Peer self;
    final HostedSystem local;
    final int maxItemBytes;
    final Listener listener;
    private final RefusedPeers refused;
    private final Introductions introductions;
    private final PeerRequests requests = new PeerRequests(this);
    /** Written only by the event loop. */
    private final AtomicLong receivedItems = new AtomicLong();

    private final AtomicLong lastSession = new AtomicLong();
    private final Map<Peer, PeerLink> links = new ConcurrentHashMap<>();
    private final Map<Peer, WeakReference<PeerLink>> former = new ConcurrentHashMap<>();
    /** The peers that the previous sweep found to be non-members. */
    private Set<Peer> nonMembers = Set.of();

    private volatile boolean closed;

    /** A callback for the events of all links. It runs on the event loop. */
    public interface Listener {
        /** Called with an incoming item, which is valid only during the call. */
        void received(PeerLink from, ByteBuf item);

        /** Called with an item that was abandoned because its peer was declared dead. */
        void lost(PeerLink link, ByteBuf item);

        /** Called when a member has declared this node dead and then forgotten it, so both must start afresh. */
        void forgottenBy(PeerLink peer);
    }

    /**
     * Creates an empty registry.
     *
     * @param local parks and unparks blocked senders
     */
    public PeerLinks(
            Transport transport, Relays relays, Peer self, HostedSystem local, int maxItemBytes, Listener listener) {
        this.transport = transport;
        this.relays = relays;
        this.self = self;
        this.local = local;
        this.maxItemBytes = maxItemBytes;
        this.listener = listener;
        refused = new RefusedPeers(self, local::wallMillis);
        introductions = new Introductions(refused);
    }

    public Introductions introductions() {
        return introductions;
    }

    public RefusedPeers refused() {
        return refused;
    }

    public PeerRequests requests() {
        return requests;
    }

    void received(PeerLink from, ByteBuf item) {
        receivedItems.setOpaque(receivedItems.getPlain() + 1);
        if (!refused.ignores(from.peer())) {
            listener.received(from, item);
        }
    }

    /** Returns the number of items that have arrived from all peers. Thread-safe. */
    public long receivedItems() {
        return receivedItems.getOpaque();
    }

    long nextSession() {
        return lastSession.incrementAndGet();
    }

    /** Returns the link to a peer, creating it if necessary. Thread-safe. */
    public PeerLink to(Peer peer) {
        var known = links.get(peer);
        return known == null ? links.computeIfAbsent(peer, this::restoreOrCreate) : known;
    }

    private PeerLink restoreOrCreate(Peer peer) {
        var reference = former.remove(peer);
        var link = reference == null ? null : reference.get();
        return link == null ? new PeerLink(this, peer) : link;
    }

    /** Returns the retained link to a peer, or null. */
    @Nullable
    public PeerLink known(Peer peer) {
        return links.get(peer);
    }

    /** Returns all retained links. */
    public Collection<PeerLink> all() {
        return links.values();
    }

    /**
     * Releases the links whose peers were non-members in two consecutive sweeps, and passes them to {@code gone}. One
     * sweep is not enough, because a ref to a new member can arrive before the news of its joining. Called periodically
     * on the event loop.
     */
    public void sweep(MembershipView view, Consumer<PeerLink> gone) {
        former.values().removeIf(each -> each.get() == null);
        var addresses = view.members().stream().map(Peer::address).collect(Collectors.toSet());
        var found = new HashSet<Peer>();
        for (var link : links.values()) {
            if (!isNonMember(link.peer(), view, addresses)) {
                continue;
            }
            if (nonMembers.contains(link.peer())) {
                gone.accept(link);
                release(link);
            } else {
                found.add(link.peer());
            }
        }
        nonMembers = found;
    }

    /** Returns whether the peer can't rejoin: it is unknown or forgotten, or another process has its address. */
    private boolean isNonMember(Peer peer, MembershipView view, Set<NodeAddress> addresses) {
        return !view.isLive(peer) && (addresses.contains(peer.address()) || !view.remembers(peer));
    }

    private void release(PeerLink link) {
        // In this order, so that a concurrent lookup finds the link in one of the maps.
        former.put(link.peer(), new WeakReference<>(link));
        links.remove(link.peer());
    }

    /** Stops all links and releases blocked senders. */
    public void close() {
        closed = true;
        links.values().forEach(PeerLink::close);
        requests.close();
    }

    /** Returns whether {@link #close} has been called. Thread-safe. */
    public boolean isClosed() {
        return closed;
    }
}
