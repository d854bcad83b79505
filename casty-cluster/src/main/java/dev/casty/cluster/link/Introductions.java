package dev.casty.cluster.link;

import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.previous.Capabilities;
import dev.casty.cluster.transport.Transport;
import io.netty.buffer.ByteBuf;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Exchanges an {@link Introduction} with each peer, and remembers it until the peer is forgotten.
 *
 * <p>It is sent over the {@link PeerLink} rather than in the connection's handshake, because a peer that is reached
 * through a relay has no connection to this node. It precedes the {@link ItemKind#STORE} item, so it is known whenever
 * the peer's storage ID is. The queries are thread-safe, and everything else runs on the event loop.
 */
public final class Introductions {
    private final RefusedPeers refused;
    private final Map<Peer, Introduction> peers = new ConcurrentHashMap<>();
    private volatile Introduction own = new Introduction(Transport.VERSION, "", Introduction.ONLY_MAIN);
    private volatile boolean hasMetOtherRoles;

    Introductions(RefusedPeers refused) {
        this.refused = refused;
    }

    /** Sets the zone and the roles that this node announces. Call it before the transport starts. */
    public void declare(String zone, Set<String> roles) {
        own = new Introduction(Transport.VERSION, zone, roles);
        noteRoles(own);
    }

    public Introduction own() {
        return own;
    }

    /** Returns a peer's introduction, or empty if it has not arrived or the peer was refused. */
    public Optional<Introduction> of(Peer peer) {
        return Optional.ofNullable(peers.get(peer));
    }

    /** Returns whether a peer has introduced itself. That never changes from true to false while it is a member. */
    public boolean isIntroduced(Peer peer) {
        return peers.containsKey(peer);
    }

    /** Returns whether this node or any peer has ever announced other roles than {@code main}. */
    boolean hasMetOtherRoles() {
        return hasMetOtherRoles;
    }

    public void introduce(PeerLink to) {
        to.send(out -> own.write(out.writeByte(ItemKind.INTRODUCTION)));
    }

    /** Handles an {@link ItemKind#INTRODUCTION} item. A process never changes, so its first introduction counts. */
    public void onIntroduction(Peer from, ByteBuf item) {
        Introduction.read(item)
                .ifPresentOrElse(
                        theirs -> {
                            noteRoles(theirs);
                            peers.putIfAbsent(from, theirs);
                        },
                        () -> refused.add(from));
    }

    /**
     * Returns whether the sender of a {@link ItemKind#STORE} item has introduced itself, and refuses it otherwise.
     *
     * @param rest the bytes after the item's last field
     */
    public boolean admit(Peer from, ByteBuf rest) {
        if (Capabilities.follow(rest)) {
            onIntroduction(from, rest);
        }
        if (!isIntroduced(from)) {
            refused.add(from);
        }
        return isIntroduced(from);
    }

    private void noteRoles(Introduction node) {
        if (!node.roles().equals(Introduction.ONLY_MAIN)) {
            hasMetOtherRoles = true;
        }
    }

    /** Forgets a peer that will not return. */
    public void forget(Peer peer) {
        peers.remove(peer);
        refused.forget(peer);
    }
}
