package dev.casty.cluster.replicated.coordination;

import dev.casty.cluster.storage.VoterConfig;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The founders' prospects after this node has left.
 *
 * @param names the names of the current founders
 * @param nodes the other nodes that remain in the cluster and have a journal, even if they are stalled
 * @param canReconfigure whether the founders can be changed, which requires the storage announcements of all members
 */
public record RemainingFounders(
        long self, VoterConfig voters, List<String> names, Set<Long> nodes, boolean canReconfigure) {
    /** Returns whether the remaining nodes are a majority of the founders, or can become one by a reconfiguration. */
    public boolean canFormMajority() {
        return canReconfigure && nodes.size() >= Math.min(voters.majority(), ShrinkPolicy.MIN_MAJORITY);
    }

    /** Describes the risk if the current founders have no majority without this node. */
    public Optional<String> neededVote() {
        long remaining = voters.voters().stream().filter(nodes::contains).count();
        if (!voters.voters().contains(self) || remaining >= voters.majority()) {
            return Optional.empty();
        }
        return Optional.of("it remains a founder, and the others have no majority without it: no QUORUM or ALL actor"
                + " answers until " + voters.majority() + " of the founders " + names + " are running");
    }
}
