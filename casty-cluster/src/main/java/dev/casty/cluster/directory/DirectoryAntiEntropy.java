package dev.casty.cluster.directory;

import dev.casty.cluster.directory.DirectoryDigest.Handoff;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.transport.Loop;
import io.netty.buffer.ByteBuf;

/** Reconciles two nodes' directories by exchanging digests, when they meet and periodically. Event loop only. */
public final class DirectoryAntiEntropy {
    private final Directory directory;
    private final HomeNodes homes;
    private final HandoffTracker handoffs;
    private final DirectoryGossip gossip;
    private final PeerLinks links;
    private final Loop loop;
    private final long compareNanos;
    private volatile boolean synced;

    DirectoryAntiEntropy(
            Directory directory,
            HomeNodes homes,
            HandoffTracker handoffs,
            DirectoryGossip gossip,
            PeerLinks links,
            Loop loop,
            long compareNanos) {
        this.directory = directory;
        this.homes = homes;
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
        sendDigest(links.to(peer), ItemKind.COMPARE, homes.isHeldByAll(), Handoff.NONE);
    }

    /** Like {@link #compareWith}, but also tells the peer that the handoff to it is complete. */
    void endHandoff(Peer peer, Handoff handoff) {
        sendDigest(links.to(peer), ItemKind.COMPARE, homes.isHeldByAll(), handoff);
    }

    private void sendDigest(PeerLink to, int kind, boolean all, Handoff handoff) {
        var own = new DirectoryDigest(directory.latest(), directory.sums(all), all, handoff, !synced, false);
        to.send(out -> own.write(out.writeByte(kind)));
    }

    /**
     * Answers a peer's digest with the entries that differ and this node's digest. Returns whether the peer needs a new
     * handoff, because it had declared this node dead without this node noticing.
     */
    boolean compare(PeerLink from, ByteBuf item) {
        var theirs = readDigest(from, item);
        gossip.sendTo(from, directory.differingFrom(theirs.sums(), theirs.all()));
        sendDigest(from, ItemKind.COMPARED, theirs.all(), Handoff.NONE);
        boolean isRepeat = theirs.handoff() != Handoff.NONE && !handoffs.receive(from.peer());
        // Answering a reply would make both nodes send their directories back and forth forever.
        return isRepeat && theirs.handoff() == Handoff.UNSOLICITED;
    }

    /** Handles the end of a peer's response by sending the entries that the peer lacks. */
    public void compared(PeerLink from, ByteBuf item) {
        var theirs = readDigest(from, item);
        if (!theirs.pulls()) {
            gossip.sendTo(from, directory.differingFrom(theirs.sums(), theirs.all()));
        }
        if (theirs.isLegacy()) {
            handoffs.receive(from.peer()); // the previous version replicates every entry to every node
        }
        synced = true;
    }

    private DirectoryDigest readDigest(PeerLink from, ByteBuf item) {
        var theirs = DirectoryDigest.read(item);
        directory.observeVersion(theirs.latest());
        homes.recordVersion(from.peer(), theirs.isLegacy());
        return theirs;
    }

    /** Returns whether this node has completed at least one exchange. Thread-safe. */
    public boolean isSynced() {
        return synced;
    }
}
