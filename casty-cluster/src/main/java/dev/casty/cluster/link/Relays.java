package dev.casty.cluster.link;

import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.transport.Lane;
import dev.casty.cluster.transport.Transport;
import dev.casty.cluster.view.MembershipView;
import io.netty.buffer.ByteBuf;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Routes frames through a third node when a peer is unreachable directly but reachable from that node.
 *
 * <p>Frames are then sent both directly and through the relay, and the session orders and deduplicates them. A relay
 * forwards a frame over one hop without decoding it. It uses a separate lane, so that its own messages aren't crowded
 * out; if that lane is full, the frame is dropped and the sender retransmits it.
 *
 * <p>Confined to the event loop.
 */
public final class Relays {
    /** How long replies use the relay that a frame came through, since the peer may notice a broken link first. */
    private static final long REPLY_VIA_RELAY_NANOS = 5_000_000_000L;

    private final Transport transport;
    private final MembershipView view;
    /** Peers whose acknowledgements timed out, and that have not been reached directly since. */
    private final Set<Peer> stalled = new HashSet<>();

    private final Map<Peer, LastRelay> lastRelays = new HashMap<>();

    /** The relay through which a peer's last relayed frame arrived, and when. */
    private record LastRelay(Peer relay, long at) {}

    public Relays(Transport transport, MembershipView view) {
        this.transport = transport;
        this.view = view;
    }

    /** Sends and releases a frame. */
    void send(Peer to, ByteBuf frame) {
        var relay = relayTo(to);
        if (relay != null) {
            var relayed = new RelayedFrame(true, to.uid()).prependTo(frame.retainedDuplicate());
            transport.send(relay.address(), Lane.BULK, relayed);
        }
        transport.send(to.address(), Lane.MESSAGES, frame);
    }

    private @Nullable Peer relayTo(Peer to) {
        var last = lastRelays.get(to);
        if (last != null) {
            if (transport.loop().nanoTime() - last.at() < REPLY_VIA_RELAY_NANOS && view.isLive(last.relay())) {
                return last.relay();
            }
            lastRelays.remove(to);
        }
        return stalled.contains(to) ? view.relayTo(to) : null;
    }

    /** Called when a peer fails to acknowledge frames in time. */
    void stalled(Peer peer) {
        if (view.isLive(peer)) {
            stalled.add(peer);
            view.probeSoon(peer);
        }
    }

    /** Called when a peer acknowledges data. If probes no longer need a relay, the direct path has recovered. */
    void acknowledged(Peer peer) {
        if (stalled.contains(peer) && view.relayTo(peer) == null) {
            stalled.remove(peer);
        }
    }

    /** Called when a peer is declared dead. */
    void failed(Peer peer) {
        stalled.remove(peer);
        lastRelays.remove(peer);
    }

    /**
     * Strips any relay header and returns the frame's original sender. Returns null if the frame was forwarded to
     * another node or dropped.
     *
     * @param from the immediate sender
     */
    public @Nullable Peer unwrap(Peer from, ByteBuf frame) {
        var header = RelayedFrame.read(frame).orElse(null);
        if (header == null) {
            return from;
        }
        var other = view.liveOf(header.uid());
        if (other == null || !view.isLive(from)) {
            return null;
        }
        if (header.isForRelay()) {
            var next = new RelayedFrame(false, from.uid()).prependTo(frame.retainedSlice());
            transport.send(other.address(), Lane.BULK, next);
            return null;
        }
        lastRelays.put(other, new LastRelay(from, transport.loop().nanoTime()));
        return other;
    }
}
