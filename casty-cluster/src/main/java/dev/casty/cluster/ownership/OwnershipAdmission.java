package dev.casty.cluster.ownership;

import dev.casty.cluster.transport.Loop;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Keeps a node that reaches none of the running members from taking their shards. Access to a shared journal is all that
 * a process needs to claim one, so a developer's machine could otherwise own actors that no other node can reach.
 * Runs on the loop.
 */
final class OwnershipAdmission {
    private static final int LEASES_UNTIL_STRAY = 3;

    private final OwnershipContext context;
    private final StoreNetwork network;
    private final Loop loop;
    private final long strayAfterNanos;
    private final RunningPeers peers;
    private final boolean sharesJournal;
    private boolean isAdmitted;
    private OptionalLong keptOutSince = OptionalLong.empty();

    /** A stray doesn't start the cluster alone, or it would lock the real nodes out when all of them restart. */
    private boolean isStray;

    private volatile boolean needsRestart;

    OwnershipAdmission(OwnershipContext context, RunningPeers peers, boolean sharesJournal) {
        this.context = context;
        network = context.network();
        loop = context.loop();
        strayAfterNanos = LEASES_UNTIL_STRAY * context.settings().leaseNanos();
        this.peers = peers;
        this.sharesJournal = sharesJournal;
        isAdmitted = !sharesJournal;
    }

    /**
     * Returns whether this node may join a roster that was read from the journal: it reaches one of the listed nodes, or
     * none of them is running. The answer never changes back to false.
     */
    boolean admits(StorageRoster roster) {
        if (isAdmitted || roster.stores().stream().anyMatch(context::isAlive)) {
            isAdmitted = true;
        } else if (roster.stores().stream().anyMatch(peers::isRunning)) {
            keptOutSince = keptOutSince.isPresent() ? keptOutSince : OptionalLong.of(loop.nanoTime());
            isStray |= loop.nanoTime() - keptOutSince.getAsLong() > strayAfterNanos;
        } else if (roster.stores().stream().noneMatch(peers::mayBeRunning)) {
            isAdmitted = !isStray || !network.liveStores().isEmpty();
            needsRestart = !isAdmitted;
            return isAdmitted;
        }
        needsRestart = false;
        return isAdmitted;
    }

    /** Whether this node is a stray, and the nodes that it couldn't reach are gone. Thread-safe. */
    boolean needsRestart() {
        return needsRestart;
    }

    /** Whether this node has just started, and has yet to read the roster or the leases of the nodes on it. */
    boolean awaitsSurvey(RosterTracker roster) {
        return !isAdmitted
                && (!roster.hasBeenRead()
                        || (!admits(roster.roster())
                                && !roster.roster().stores().stream().allMatch(peers::isObserved)));
    }

    /** Returns why this node must not take a shard from its recorded owner, which is 0 if there is none. */
    Optional<String> obstacle(RosterTracker roster, long owner) {
        if (!isAdmitted && !admits(roster.roster())) {
            return Optional.of(network.ownName() + " has not reached any running node of its cluster, so it owns no"
                    + " actors. If this lasts, check the advertised addresses and the network between the nodes");
        }
        // A restart of the database ends every lease term, so an ended term alone doesn't show that its owner is gone.
        return sharesJournal && peers.isRunning(owner) && network.liveStores().isEmpty()
                ? Optional.of("its owner can't be reached, but is running")
                : Optional.empty();
    }
}
