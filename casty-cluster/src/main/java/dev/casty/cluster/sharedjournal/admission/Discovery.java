package dev.casty.cluster.sharedjournal.admission;

import dev.casty.Cancellable;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.ownership.AddressBook.Listing;
import dev.casty.cluster.sharedjournal.admission.LeaseActivity.Status;
import dev.casty.cluster.transport.Lane;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.transport.Transport;
import dev.casty.runtime.time.IdleBackoff;
import io.netty.buffer.ByteBuf;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Polls the address book of a shared journal, and introduces this node to the others once they have passed the
 * {@link PeerGate}. No membership frame is sent before that. Runs on the loop unless noted otherwise.
 */
public final class Discovery {
    private static final int PERIODS_BETWEEN_POLLS = 5;
    /** The polling rate until this node is listed, and while a proof is unfinished. */
    private static final int FAST_POLLS_PER_PERIOD = 2;

    /** A node that starts contacts the others itself, so they poll less often while they know every listed node. */
    private static final int QUIET_FACTOR = 4;

    private final Peer self;
    private final Loop loop;
    private final ProcessMarkers markers;
    private final Membership membership;
    private final long periodNanos;
    private final PeerGate gate;
    private final LeaseActivity leases;
    private final IdleBackoff quiet;
    private volatile @Nullable Set<NodeAddress> active;
    private volatile @Nullable String refusal;
    /** The next poll, if it is a slow one. */
    private @Nullable Cancellable slowPoll;

    /** The operations that discovery needs from the rest of the node. Called on the loop. */
    public interface Membership {
        /** Lists the nodes that have not left and aren't members, or none if the journal doesn't respond. */
        void findListings(Consumer<List<Listing>> found);

        /** Returns whether other nodes can find this one in the address book. */
        boolean isListed();

        /** Returns whether a peer is a member, or was one recently. */
        boolean remembers(Peer peer);

        /** Starts the membership protocol with the node at an address. */
        void introduceTo(NodeAddress address);

        /** Processes a frame that was withheld. */
        void replay(Peer from, Lane lane, ByteBuf frame);

        /** Reports that the node at an address has denied this node's proof. */
        void usesAnotherJournal(NodeAddress address);
    }

    public Discovery(
            Peer self,
            Transport transport,
            ProcessMarkers markers,
            Membership membership,
            long periodNanos,
            long leaseNanos) {
        this.self = self;
        loop = transport.loop();
        this.markers = markers;
        this.membership = membership;
        this.periodNanos = periodNanos;
        long timeoutNanos = leaseNanos + PERIODS_BETWEEN_POLLS * periodNanos;
        gate = new PeerGate(self, transport, markers, membership, timeoutNanos, this::pollSoon);
        leases = new LeaseActivity(leaseNanos);
        var interval = Duration.ofNanos(PERIODS_BETWEEN_POLLS * periodNanos);
        quiet = new IdleBackoff(interval, interval.multipliedBy(QUIET_FACTOR), loop::nanoTime);
    }

    /** Starts polling. Call once. */
    public void start() {
        poll();
    }

    /** Returns whether a frame may be processed now. Otherwise it was consumed, or will be replayed on admission. */
    public boolean accepts(Peer from, Lane lane, ByteBuf frame) {
        return gate.accepts(from, lane, frame);
    }

    /** Returns whether the address book is known to have no node at this address that renews its lease. Thread-safe. */
    public boolean isStale(NodeAddress address) {
        var known = active;
        return known != null && !known.contains(address);
    }

    /** Returns why this node must not join, if the running nodes belong to another application. Thread-safe. */
    public Optional<String> refusal() {
        return Optional.ofNullable(refusal);
    }

    private void poll() {
        slowPoll = null;
        boolean wasListed = membership.isListed();
        markers.write(() -> membership.findListings(listings -> found(listings, wasListed)));
    }

    /** Of two nodes that start together, the one that is listed later sees the other in its next poll. */
    private void found(List<Listing> listings, boolean wasListed) {
        long now = loop.nanoTime();
        leases.observe(listings, now);
        var candidates = listings.stream()
                .filter(each -> !each.address().equals(self.address()) && leases.of(each.store(), now) != Status.STALE)
                .toList();
        active = candidates.stream().map(Listing::address).collect(Collectors.toUnmodifiableSet());
        candidates.forEach(each -> contact(each, leases.of(each.store(), now)));
        gate.retry();
        if (!listings.isEmpty()) {
            quiet.reset();
        }
        if (!wasListed
                || gate.hasApplicants()
                || candidates.stream().anyMatch(each -> !gate.isAdmitted(peerOf(each)))) {
            loop.schedule(periodNanos / FAST_POLLS_PER_PERIOD, this::poll);
        } else {
            slowPoll = loop.schedule(quiet.pauseNanos(), this::poll);
        }
    }

    /** With a shared journal, a process uses its uid as its storage ID. */
    private static Peer peerOf(Listing listing) {
        return new Peer(listing.address(), listing.store());
    }

    private void contact(Listing listing, Status lease) {
        var peer = peerOf(listing);
        if (gate.isAdmitted(peer)) {
            membership.introduceTo(peer.address());
            return;
        }
        markers.read(peer.uid(), marker -> {
            var difference = marker.flatMap(markers::describeOtherApplication);
            if (difference.isPresent()) {
                if (lease == Status.RENEWED && !membership.isListed()) {
                    refusal = "The shared journal of " + self.address() + " belongs to another application: the node "
                            + peer.address() + " " + difference.get()
                            + ". Give each application its own schema or prefix";
                }
            } else if (marker.isPresent()) {
                gate.challenge(peer);
            }
        });
    }

    private void pollSoon() {
        if (slowPoll != null) {
            slowPoll.cancel();
            slowPoll = null;
            loop.schedule(periodNanos / FAST_POLLS_PER_PERIOD, this::poll);
        }
    }
}
