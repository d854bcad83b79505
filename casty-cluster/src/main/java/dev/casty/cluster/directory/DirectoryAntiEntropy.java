package dev.casty.cluster.directory;

import dev.casty.cluster.directory.DirectoryDigest.Handoff;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.transport.Loop;
import io.netty.buffer.ByteBuf;

/**
 * Reconciles two nodes' entries of bound actors by exchanging digests, when the nodes meet and periodically. Confined to
 * the event loop.
 */
public final class DirectoryAntiEntropy {
    private final Directory directory;
    private final HandoffTracker handoffs;
    private final DirectoryGossip gossip;
    private final PeerLinks links;
    private final Loop loop;
    private final long compareNanos;
    private volatile boolean synced;

    DirectoryAntiEntropy(
            Directory directory,
            HandoffTracker handoffs,
            DirectoryGossip gossip,
            PeerLinks links,
            Loop loop,
            long compareNanos) {
        this.directory = directory;
        this.handoffs = handoffs;
        this.gossip = gossip;
        this.links = links;
        this.loop = loop;
        this.compareNanos = compareNanos;
    }

    public void start() {
        loop.schedule(compareNanos, this::compareNow);
    }

    private void compareNow() {
        gossip.randomPeers(1).forEach(this::compareWith);
        loop.schedule(compareNanos, this::compareNow);
    }

    /** Requests the entries that a peer has and this node lacks. */
    public void compareWith(Peer peer) {
        sendDigest(links.to(peer), ItemKind.COMPARE, Handoff.NONE);
    }

    /** Like {@link #compareWith}, but also tells the peer that the handoff to it is complete. */
    void endHandoff(Peer peer, Handoff handoff) {
        sendDigest(links.to(peer), ItemKind.COMPARE, handoff);
    }

    private void sendDigest(PeerLink to, int kind, Handoff handoff) {
        var own = new DirectoryDigest(directory.latest(), directory.sums(), handoff, !synced);
        to.send(out -> own.write(out.writeByte(kind)));
    }

    /**
     * Answers a peer's digest with the entries that differ and this node's digest. Returns whether the peer needs a new
     * handoff, because it had declared this node dead without this node noticing.
     */
    boolean compare(PeerLink from, ByteBuf item) {
        var theirs = readDigest(item);
        gossip.sendTo(from, directory.differingFrom(theirs.sums()));
        sendDigest(from, ItemKind.COMPARED, Handoff.NONE);
        boolean isRepeat = theirs.handoff() != Handoff.NONE && !handoffs.receive(from.peer());
        // Answering a reply would make both nodes send their directories back and forth forever.
        return isRepeat && theirs.handoff() == Handoff.UNSOLICITED;
    }

    /** Handles the end of a peer's response by sending the entries that the peer lacks. */
    public void compared(PeerLink from, ByteBuf item) {
        var theirs = readDigest(item);
        if (!theirs.pulls()) {
            gossip.sendTo(from, directory.differingFrom(theirs.sums()));
        }
        synced = true;
    }

    private DirectoryDigest readDigest(ByteBuf item) {
        var theirs = DirectoryDigest.read(item);
        directory.observeVersion(theirs.latest());
        return theirs;
    }

    /** Returns whether this node has completed at least one exchange. Thread-safe. */
    public boolean isSynced() {
        return synced;
    }
}
