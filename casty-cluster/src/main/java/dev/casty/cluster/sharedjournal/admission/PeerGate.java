package dev.casty.cluster.sharedjournal.admission;

import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.sharedjournal.admission.ProofMessage.Kind;
import dev.casty.cluster.transport.Lane;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.transport.Transport;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Withholds the frames of a peer until it has proved that it writes to the same live journal as this node.
 *
 * <p>An id stored in the journal can't prove that, because a dump copies it along with the addresses of the nodes.
 * Instead, each of the two nodes must find the {@linkplain ProcessMarkers marker} of the other. A node on a copy finds
 * the markers of the original's nodes, but they never find its marker, so one side's result is not enough: the node
 * that finds a marker sends a challenge, and the peer confirms or denies it.
 *
 * <p>Members, former members and the nodes that they gossip about need no further proof, so a database outage doesn't
 * affect the membership. Runs on the loop.
 */
final class PeerGate {
    private static final Logger LOG = LoggerFactory.getLogger(PeerGate.class);
    /** Bounds both sets of peers. An evicted peer is checked, or reported, again. */
    private static final int MAX_REMEMBERED = 1024;

    private final Peer self;
    private final Transport transport;
    private final Loop loop;
    private final ProcessMarkers markers;
    private final Discovery.Membership membership;
    private final long timeoutNanos;
    private final Runnable applicantArrived;
    private final Applicants applicants = new Applicants();
    private final SequencedSet<Peer> admitted = new LinkedHashSet<>();
    private final SequencedSet<Peer> reported = new LinkedHashSet<>();

    /**
     * Creates the gate of one node.
     *
     * @param timeoutNanos how long a proof may take
     * @param applicantArrived called when {@link #retry} has become necessary
     */
    PeerGate(
            Peer self,
            Transport transport,
            ProcessMarkers markers,
            Discovery.Membership membership,
            long timeoutNanos,
            Runnable applicantArrived) {
        this.self = self;
        this.transport = transport;
        loop = transport.loop();
        this.markers = markers;
        this.membership = membership;
        this.timeoutNanos = timeoutNanos;
        this.applicantArrived = applicantArrived;
    }

    boolean isAdmitted(Peer peer) {
        return membership.remembers(peer) || admitted.contains(peer);
    }

    /** Returns whether the frame may be processed now. Otherwise it was consumed, or will be replayed on admission. */
    boolean accepts(Peer from, Lane lane, ByteBuf frame) {
        if (lane == Lane.CONTROL && ProofMessage.isIn(frame)) {
            received(from, ProofMessage.read(frame));
            return false;
        }
        if (isAdmitted(from)) {
            return true;
        }
        if (applicants.hold(from, lane, frame, loop.nanoTime())) {
            examine(from);
            applicantArrived.run();
        }
        return false;
    }

    private void examine(Peer applicant) {
        if (isAdmitted(applicant)) {
            admit(applicant);
            return;
        }
        markers.find(applicant.uid(), found -> {
            if (found) {
                challenge(applicant);
            }
        });
    }

    /** Starts the proof with a peer whose marker this node has found. */
    void challenge(Peer peer) {
        if (markers.isWritten()) {
            send(peer, Kind.CHALLENGE);
        }
    }

    private void received(Peer from, ProofMessage message) {
        if (message.recipient() != self.uid()) {
            return;
        }
        switch (message.kind()) {
            case CHALLENGE -> markers.find(from.uid(), found -> answer(from, found));
            case CONFIRM -> {
                if (!admit(from)) {
                    membership.introduceTo(from.address());
                }
            }
            case DENY -> {
                reject(from, "it can't see what this node has written to the shared journal");
                membership.usesAnotherJournal(from.address());
            }
        }
    }

    private void answer(Peer challenger, boolean hasMarker) {
        send(challenger, hasMarker ? Kind.CONFIRM : Kind.DENY);
        if (hasMarker) {
            admit(challenger);
        } else {
            reject(challenger, "this node can't see what it has written to the shared journal");
        }
    }

    private void send(Peer to, Kind kind) {
        transport.send(to.address(), Lane.CONTROL, new ProofMessage(kind, to.uid()).write(Unpooled.buffer()));
    }

    /** Returns whether any frames of the peer were waiting. */
    private boolean admit(Peer peer) {
        remember(admitted, peer);
        var frames = applicants.remove(peer);
        frames.forEach(each -> membership.replay(peer, each.lane(), each.content()));
        return !frames.isEmpty();
    }

    /** Not final: a marker may be missing for a moment after the journal has lost commits. */
    private void reject(Peer peer, String reason) {
        applicants.remove(peer);
        if (!isAdmitted(peer) && remember(reported, peer)) {
            LOG.warn(
                    "{} does not form a cluster with {}, because {}. One of the two probably runs on a copy of the"
                            + " other's database; they stay separate clusters and don't affect each other. If they"
                            + " belong together, give both the same database",
                    self.address(),
                    peer.address(),
                    reason);
        }
    }

    private static boolean remember(SequencedSet<Peer> peers, Peer peer) {
        boolean isNew = peers.add(peer);
        if (peers.size() > MAX_REMEMBERED) {
            peers.removeFirst();
        }
        return isNew;
    }

    /** Retries unfinished proofs, whose frames or reads may have been lost, and abandons those that timed out. */
    void retry() {
        long oldest = loop.nanoTime() - timeoutNanos;
        applicants
                .waitingSinceBefore(oldest)
                .forEach(each -> reject(each, "this node has not seen it write to the shared journal"));
        applicants.all().forEach(this::examine);
    }

    boolean hasApplicants() {
        return !applicants.isEmpty();
    }
}
