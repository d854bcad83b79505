package dev.casty.cluster.replicas;

import dev.casty.cluster.ownership.Owners;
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
final class Arrival {
    private static final long LOOK_NANOS = 100_000_000;

    private final long store;
    private final Owners owners;
    private final BooleanSupplier hasSeatToCome;
    private final BooleanSupplier canBeDecided;
    private final Loop loop;
    private volatile boolean underWay;
    private boolean there;
    private boolean ended;

    /**
     * Creates a check that has not started.
     *
     * @param hasSeatToCome whether this node is about to become a founder
     * @param canBeDecided whether enough founders are up to make decisions
     */
    Arrival(long store, Owners owners, BooleanSupplier hasSeatToCome, BooleanSupplier canBeDecided, Loop loop) {
        this.store = store;
        this.owners = owners;
        this.hasSeatToCome = hasSeatToCome;
        this.canBeDecided = canBeDecided;
        this.loop = loop;
    }

    /** Polls until the node takes part. */
    void begin() {
        look();
        if (!there && !ended) {
            loop.schedule(LOOK_NANOS, this::begin);
        }
    }

    void look() {
        there = there || owners.hasOwned() && owners.isAgreed(store) && !hasSeatToCome.getAsBoolean();
        underWay = !there && !ended && canBeDecided.getAsBoolean();
    }

    void stop() {
        ended = true;
        underWay = false;
    }

    /** Returns whether the node is about to take part, but does not yet. Thread-safe. */
    boolean isUnderWay() {
        return underWay;
    }
}
