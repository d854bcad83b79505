package dev.casty.cluster.directory;

import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.transport.Loop;
import io.netty.buffer.ByteBuf;

/** Reconciles two nodes' directories by exchanging digests, when they meet and periodically. Event loop only. */
public final class DirectoryComparisons {
    private final Directory directory;
    private final Homes homes;
    private final Briefings briefings;
    private final DirectoryGossip gossip;
    private final PeerLinks links;
    private final Loop loop;
    private final long compareNanos;
    private volatile boolean synced;

    DirectoryComparisons(
            Directory directory,
            Homes homes,
            Briefings briefings,
            DirectoryGossip gossip,
            PeerLinks links,
            Loop loop,
            long compareNanos) {
        this.directory = directory;
        this.homes = homes;
        this.briefings = briefings;
        this.gossip = gossip;
        this.links = links;
        this.loop = loop;
        this.compareNanos = compareNanos;
    }

    public void start() {
        loop.schedule(compareNanos, this::compareNow);
    }

    private void compareNow() {
        gossip.some(1).forEach(this::compareWith);
        loop.schedule(compareNanos, this::compareNow);
    }

    /** Requests the entries that a peer has and this node lacks. */
    public void compareWith(Peer peer) {
        say(links.to(peer), ItemKind.COMPARE, homes.isForAll(), false);
    }

    /** Like {@link #compareWith}, but also tells the peer that the handoff to it is complete. */
    void endBriefing(Peer peer) {
        say(links.to(peer), ItemKind.COMPARE, homes.isForAll(), true);
    }

    private void say(PeerLink to, int kind, boolean all, boolean isBriefing) {
        var own = new Comparison(directory.latest(), directory.sums(all), all, isBriefing, !synced, false);
        to.say(out -> own.write(out.writeByte(kind)));
    }

    /**
     * Answers a peer's digest with the entries that differ and this node's digest. Returns whether the peer needs a new
     * handoff, because it had declared this node dead without this node noticing.
     */
    boolean compare(PeerLink from, ByteBuf item) {
        var theirs = heard(from, item);
        gossip.tell(from, directory.differingFrom(theirs.sums(), theirs.all()));
        say(from, ItemKind.COMPARED, theirs.all(), false);
        return theirs.isBriefing() && !briefings.receive(from.peer());
    }

    /** Handles the end of a peer's response by sending the entries that the peer lacks. */
    public void compared(PeerLink from, ByteBuf item) {
        var theirs = heard(from, item);
        if (!theirs.asks()) {
            gossip.tell(from, directory.differingFrom(theirs.sums(), theirs.all()));
        }
        if (theirs.isPrevious()) {
            briefings.receive(from.peer()); // the previous version replicates every entry to every node
        }
        synced = true;
    }

    private Comparison heard(PeerLink from, ByteBuf item) {
        var theirs = Comparison.read(item);
        directory.heardOf(theirs.latest());
        homes.speaksAs(from.peer(), theirs.isPrevious());
        return theirs;
    }

    /** Returns whether this node has completed at least one exchange. Thread-safe. */
    public boolean isSynced() {
        return synced;
    }
}
