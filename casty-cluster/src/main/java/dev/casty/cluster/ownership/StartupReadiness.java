package dev.casty.cluster.ownership;

import dev.casty.cluster.transport.Loop;
import java.util.function.BooleanSupplier;

/**
 * Tracks whether a newly started node is still waiting to take part in shard ownership: to get its lease, and the
 * founder seat if one is vacant for it. The node is not ready meanwhile, so a rolling replacement of disks never takes
 * down the next founder before this one can vote.
 *
 * <p>Without a majority the node does not wait, because Kubernetes may start the other founders only after this node is
 * ready. Confined to the event loop.
 */
public final class StartupReadiness {
    private static final long POLL_NANOS = 100_000_000;

    private final long storageId;
    private final OwnershipService owners;
    private final BooleanSupplier isWaiting;
    private final BooleanSupplier hasMajority;
    private final Loop loop;
    private volatile boolean pending;
    private boolean ready;
    private boolean stopped;

    /**
     * Creates a check that has not started.
     *
     * @param isWaiting whether this node is about to become a founder, or has yet to learn which nodes it can reach
     * @param hasMajority whether enough founders are up to make decisions
     */
    public StartupReadiness(OwnershipService owners, BooleanSupplier isWaiting, BooleanSupplier hasMajority) {
        storageId = owners.shards().context().self();
        this.owners = owners;
        this.isWaiting = isWaiting;
        this.hasMajority = hasMajority;
        loop = owners.shards().context().loop();
    }

    /** Returns the check of a node whose coordination store is external. */
    public static StartupReadiness withoutFounders(OwnershipService owners) {
        return new StartupReadiness(owners, () -> !owners.hasSurveyedPeers(), () -> true);
    }

    /** Polls until the node takes part. */
    public void start() {
        update();
        if (!ready && !stopped) {
            loop.schedule(POLL_NANOS, this::start);
        }
    }

    public void update() {
        ready = ready || (owners.lease().wasHeld() && owners.roster().contains(storageId) && !isWaiting.getAsBoolean());
        pending = !ready && !stopped && hasMajority.getAsBoolean();
    }

    public void stop() {
        stopped = true;
        pending = false;
    }

    /** Returns whether the node is about to take part, but does not yet. Thread-safe. */
    public boolean isPending() {
        return pending;
    }
}
