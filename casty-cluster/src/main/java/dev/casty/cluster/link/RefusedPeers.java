package dev.casty.cluster.link;

import dev.casty.Health;
import dev.casty.cluster.membership.Peer;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The peers whose {@link Introduction} shows a version of Casty that is too old to share a cluster with this node.
 *
 * <p>Such a peer is already a member when that becomes known. This node then ignores all its frames, including those of
 * the membership protocol, so that each side declares the other dead as in a network partition. Ignoring only its items
 * would leave a member that is given actors and never answers. Thread-safe.
 */
public final class RefusedPeers {
    private static final Logger LOG = LoggerFactory.getLogger(RefusedPeers.class);

    /** A peer that has been silent for this long counts as stopped. While it runs, it keeps trying to rejoin. */
    private static final Duration MAX_SILENCE = Duration.ofMinutes(1);

    private final Peer self;
    private final LongSupplier wallMillis;
    private final Map<Peer, Refusal> refusals = new ConcurrentHashMap<>();

    private record Refusal(Instant since, Instant lastHeard) {}

    RefusedPeers(Peer self, LongSupplier wallMillis) {
        this.self = self;
        this.wallMillis = wallMillis;
    }

    void add(Peer peer) {
        var now = now();
        if (refusals.putIfAbsent(peer, new Refusal(now, now)) == null) {
            LOG.error("{} ignores another node, because {}", self.address(), describe(peer));
        }
    }

    /** Returns whether a frame or an item from this peer must be dropped, and notes that the peer is still running. */
    public boolean ignores(Peer sender) {
        return !refusals.isEmpty()
                && refusals.computeIfPresent(sender, (_, known) -> new Refusal(known.since(), now())) != null;
    }

    /** Returns a warning for each refused peer that appears to be running, oldest first. */
    public List<Health.Reason> warnings() {
        var silentSince = now().minus(MAX_SILENCE);
        return refusals.entrySet().stream()
                .filter(each -> each.getValue().lastHeard().isAfter(silentSince))
                .sorted(Map.Entry.comparingByValue(Comparator.comparing(Refusal::since)))
                .map(each -> Health.Reason.warning(
                        describe(each.getKey()), each.getValue().since()))
                .toList();
    }

    /** Describes one of the refused peers, if there are any. */
    public Optional<String> describeAny() {
        return refusals.keySet().stream().findAny().map(RefusedPeers::describe);
    }

    private static String describe(Peer peer) {
        return peer.address() + " runs a version of Casty that is too old for this node. Upgrade it to commit 4589e09d"
                + " first, or stop all nodes and upgrade them together";
    }

    void forget(Peer peer) {
        refusals.remove(peer);
    }

    private Instant now() {
        return Instant.ofEpochMilli(wallMillis.getAsLong());
    }
}
