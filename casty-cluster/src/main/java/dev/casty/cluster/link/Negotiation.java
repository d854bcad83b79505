package dev.casty.cluster.link;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.transport.Transport;
import io.netty.buffer.ByteBuf;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges {@link Capabilities} with each peer, and remembers them until the peer is forgotten.
 *
 * <p>They are sent over the {@link PeerLink} rather than in the connection's handshake, because a peer that is reached
 * through a relay has no connection to this node. They accompany the {@link ItemKind#STORE} item with which a node
 * introduces itself, so a peer's capabilities are known whenever its storage ID is:
 *
 * <ul>
 *   <li>If the peer is known to speak protocol 2, a {@link ItemKind#CAPABILITIES} item precedes that item.
 *   <li>Otherwise that item has the form of {@link Protocol1}, and the capabilities follow its last field, where a peer
 *       of protocol 1 stops reading.
 * </ul>
 *
 * <p>The queries are thread-safe, and everything else runs on the event loop.
 */
public final class Negotiation {
    private static final Logger LOG = LoggerFactory.getLogger(Negotiation.class);

    private final Transport transport;
    private volatile Capabilities own;
    private final Map<Peer, Capabilities> peers = new ConcurrentHashMap<>();
    private volatile boolean hasMetOlderVersion;
    private volatile boolean hasMetOtherRoles;

    Negotiation(Transport transport) {
        this.transport = transport;
        own = new Capabilities(transport.newestVersion(), EnumSet.allOf(Capability.class));
    }

    /** Sets the zone that this node announces. Call it before the transport starts. */
    public void declareZone(String zone) {
        own = new Capabilities(own.version(), own.features(), zone, own.roles());
    }

    /** Sets the roles that this node announces. Call it before the transport starts. */
    public void declareRoles(Set<String> roles) {
        own = new Capabilities(own.version(), own.features(), own.zone(), roles);
        hasMetOtherRoles |= !roles.equals(Capabilities.ONLY_MAIN);
    }

    public Set<String> ownRoles() {
        return own.roles();
    }

    /** Returns whether this node or any peer has ever announced other roles than {@code main}. */
    boolean hasMetOtherRoles() {
        return hasMetOtherRoles;
    }

    /** Returns this node's capabilities as its peers learn them. */
    public Capabilities announced() {
        return own.version() > Protocol1.VERSION ? own : Protocol1.capabilities(true, true, Set.of());
    }

    /** Returns this node's newest protocol version. */
    public int ownVersion() {
        return own.version();
    }

    /** Returns a peer's capabilities, or empty if it has not announced them yet. */
    public Optional<Capabilities> of(Peer peer) {
        return Optional.ofNullable(peers.get(peer));
    }

    /** Returns whether a peer has announced a feature. That never changes from true to false while it is a member. */
    public boolean supports(Peer peer, Capability feature) {
        var known = peers.get(peer);
        return known != null && known.has(feature);
    }

    /** Returns whether any peer has ever announced a version that lacks a feature. */
    public boolean hasMetOlderVersion() {
        return hasMetOlderVersion;
    }

    /** Returns the addresses of the members that have announced a version without a feature. */
    public List<NodeAddress> lacking(Capability feature, List<Peer> members) {
        return !hasMetOlderVersion
                ? List.of()
                : members.stream()
                        .filter(each -> peers.containsKey(each) && !supports(each, feature))
                        .map(Peer::address)
                        .toList();
    }

    /** Returns whether the items of protocol 2 can be sent to a peer. */
    boolean speaksProtocol2(Peer peer) {
        var known = peers.get(peer);
        return known != null && known.version() > Protocol1.VERSION;
    }

    /**
     * Sends this node's capabilities with its {@link ItemKind#STORE} item.
     *
     * @param body writes that item's fields, and adds the given names to its actor classes
     */
    public void introduce(PeerLink to, BiConsumer<ByteBuf, List<String>> body) {
        if (speaksProtocol2(to.peer()) || transport.versionWith(to.peer()) > Protocol1.VERSION) {
            to.send(out -> own.write(out.writeByte(ItemKind.CAPABILITIES)));
            to.send(out -> body.accept(out.writeByte(ItemKind.STORE), List.of()));
            return;
        }
        to.send(out -> {
            body.accept(out.writeByte(ItemKind.STORE), Protocol1.PSEUDO_CLASSES);
            if (own.version() > Protocol1.VERSION) {
                own.write(out);
            }
        });
    }

    /** Handles a {@link ItemKind#CAPABILITIES} item. */
    public void onCapabilities(PeerLink from, ByteBuf item) {
        record(from.peer(), Capabilities.read(item));
    }

    /**
     * Completes the negotiation when a peer's {@link ItemKind#STORE} item has been read.
     *
     * @param rest the bytes after its last field
     * @param inferred the peer's capabilities if it speaks only protocol 1
     */
    public void onIntroduction(PeerLink from, ByteBuf rest, Capabilities inferred) {
        if (rest.isReadable() && own.version() > Protocol1.VERSION) {
            onCapabilities(from, rest);
        } else {
            record(from.peer(), inferred);
        }
    }

    /** A process never changes its capabilities, so its first announcement counts. */
    private void record(Peer peer, Capabilities announced) {
        if (!Stream.of(Capability.values()).allMatch(announced::has)) {
            hasMetOlderVersion = true;
        }
        if (!announced.roles().equals(Capabilities.ONLY_MAIN)) {
            hasMetOtherRoles = true;
        }
        if (peers.putIfAbsent(peer, announced) == null && announced.version() != own.version()) {
            LOG.info(
                    "{} speaks wire protocol {}, and this node {}; they use the features that both support",
                    peer.address(),
                    announced.version(),
                    own.version());
        }
    }

    /** Forgets a peer that will not return. */
    public void forget(Peer peer) {
        peers.remove(peer);
    }
}
