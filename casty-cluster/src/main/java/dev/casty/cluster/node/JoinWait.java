package dev.casty.cluster.node;

import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.JoinTimeoutException;
import dev.casty.journal.FileJournal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Blocks a starting node until it has joined the cluster, or has concluded that it is the first seed and can start the
 * cluster alone.
 */
final class JoinWait {
    private static final Logger LOG = LoggerFactory.getLogger(JoinWait.class);
    private static final long POLL_NANOS = 2_000_000;
    /** Nodes that are not seeds may remember this node from an earlier run, and contact it every five periods. */
    private static final int PERIODS_TO_BE_FOUND = 6;
    /** DNS is given a third of the join timeout to learn about new hosts. */
    private static final int DNS_WAIT_DIVISOR = 3;

    private final ClusterNode node;
    private final ClusterConfig config;
    private final SeedStatus seeds;
    /** The time of the next DNS lookup, counted from the start of the wait. */
    private long nextLookupNanos;

    JoinWait(ClusterNode node, ClusterConfig config) {
        this.node = node;
        this.config = config;
        seeds = node.seeds();
    }

    /**
     * Waits for the join.
     *
     * @throws JoinTimeoutException if no seed has admitted this node, and it can't be the first node
     */
    void await() {
        // The description of any other journal may contain credentials.
        var journal = config.journal();
        LOG.info(
                "{} is starting as a node of the cluster '{}'; journal: {}",
                node.id(),
                config.clusterId(),
                journal == null
                        ? "none"
                        : journal instanceof FileJournal
                                ? journal
                                : journal.getClass().getSimpleName());
        if (seeds.others().isEmpty()) {
            return;
        }
        var local = node.local();
        long startNanos = local.nanoTime();
        while (!node.hasJoined()) {
            node.requireNoRefusedPeer();
            long waited = local.nanoTime() - startNanos;
            if (isFirst(waited) || isFirstToReturn(waited)) {
                LOG.info(
                        "{} is the first node of its cluster, and runs alone until others join ({})", node.id(), seeds);
                return;
            }
            if (config.seeds().stream().anyMatch(seeds::hasOtherKindOfJournal)) {
                throw new IllegalStateException(node.id() + " can't join the cluster. " + seeds);
            }
            if (waited > config.joinTimeout().toNanos()
                    || Thread.currentThread().isInterrupted()) {
                throw new JoinTimeoutException(node.id() + " could not join the cluster '" + config.clusterId()
                        + "' within " + config.joinTimeout() + ", because no seed has let it in. " + seeds
                        + ". A node starts a new cluster only if it is one of its own seeds, or has none");
            }
            local.park(POLL_NANOS);
        }
    }

    /**
     * Returns whether the whole cluster has stopped and no other node exists yet. Waiting would then only prolong the
     * outage, because a StatefulSet creates its next pod when this one is ready.
     */
    private boolean isFirstToReturn(long waited) {
        if (waited < nextLookupNanos || !seeds.isFirstOfThoseKnown()) {
            return false;
        }
        nextLookupNanos = waited + config.protocolPeriod().toNanos();
        return node.mode().hasFounders()
                && node.replicas().remembersOnlyFounders()
                && config.seeds().containsAll(config.founders())
                && seeds.isAloneInDomain(node.wiring().transport::isLocal)
                && node.members().size() == 1;
    }

    private boolean isFirst(long waited) {
        long timeoutNanos = config.joinTimeout().toNanos();
        boolean couldHaveBeenFound = waited
                > Math.min(
                        timeoutNanos,
                        PERIODS_TO_BE_FOUND * config.protocolPeriod().toNanos());
        return (couldHaveBeenFound && seeds.isFirst())
                // An external store may still list dead nodes. Starting alone is safe there, and nodes keep searching.
                || (couldHaveBeenFound && !node.mode().hasFounders() && seeds.mayBeFirst())
                || (waited > timeoutNanos / DNS_WAIT_DIVISOR && seeds.isFirstOfThoseKnown())
                || (waited > timeoutNanos && seeds.mayBeFirst());
    }
}
