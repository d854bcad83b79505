package dev.casty.cluster.ownership;

import java.util.Optional;

/**
 * Keeps a node that reaches none of the running members from taking their shards. Access to a shared journal is all that
 * a process needs to claim one, so a developer's machine could otherwise own actors that no other node can reach.
 * Runs on the loop.
 */
final class OwnershipAdmission {
    private final long self;
    private final StoreNetwork network;
    private final RunningPeers peers;
    private final boolean sharesJournal;
    private boolean isAdmitted;

    OwnershipAdmission(long self, StoreNetwork network, RunningPeers peers, boolean sharesJournal) {
        this.self = self;
        this.network = network;
        this.peers = peers;
        this.sharesJournal = sharesJournal;
        isAdmitted = !sharesJournal;
    }

    /**
     * Returns whether this node may join a roster that was read from the journal: it reaches one of the listed nodes, or
     * none of them is running. The answer never changes back to false.
     */
    boolean admits(StorageRoster roster) {
        isAdmitted = isAdmitted
                || roster.stores().stream().anyMatch(each -> each == self || network.isLive(each))
                || roster.stores().stream().noneMatch(peers::mayBeRunning);
        return isAdmitted;
    }

    /** Returns why this node must not take a shard from its recorded owner, which is 0 if there is none. */
    Optional<String> obstacle(RosterTracker roster, long owner) {
        if (!isAdmitted && !(roster.hasBeenRead() && admits(roster.roster()))) {
            return Optional.of(network.ownName() + " has not reached any running node of its cluster, so it owns no"
                    + " actors. If this lasts, check the advertised addresses and the network between the nodes");
        }
        // A restart of the database ends every lease term, so an ended term alone doesn't show that its owner is gone.
        return sharesJournal && peers.isRunning(owner) && network.liveStores().isEmpty()
                ? Optional.of("its owner can't be reached, but is running")
                : Optional.empty();
    }
}
