package dev.casty.cluster.replicated.coordination;

import dev.casty.cluster.replicated.paxos.Reconfiguration;
import dev.casty.cluster.storage.PeerStorages;
import dev.casty.cluster.storage.VoterConfig;
import java.util.Comparator;

/**
 * Keeps a leaving node in the cluster until the founders no longer need its vote. The node has already left the roster.
 *
 * <ol>
 *   <li>It gives the seats of founders that are down, and then its own, to nodes that stay.
 *   <li>It cancels any change in flight, which may have chosen this node for a vacant seat.
 *   <li>It removes the departing founders that have no successor, as far as the {@link ShrinkPolicy} allows.
 * </ol>
 *
 * <p>Other nodes may be doing the same, so each attempt starts from the current founders. It retries until the node
 * stops. Confined to the event loop.
 */
final class SeatTransfer {
    private final long self;
    private final FounderReplacer replacer;
    private final EmbeddedAuthority authority;
    private final PeerStorages storages;
    private final Runnable onDone;
    private boolean fenced;

    SeatTransfer(
            long self, FounderReplacer replacer, EmbeddedAuthority authority, PeerStorages storages, Runnable onDone) {
        this.self = self;
        this.replacer = replacer;
        this.authority = authority;
        this.storages = storages;
        this.onDone = onDone;
    }

    void attempt() {
        replacer.replace(each -> each == self || !replacer.isLive(each), 0, this::afterReplacement);
    }

    private void afterReplacement(boolean replaced) {
        var voters = authority.voters();
        var reconfiguration = authority.reconfiguration();
        if (reconfiguration != null && mayShrink(voters) && startNextStep(reconfiguration, voters)) {
            return;
        }
        if ((!replaced && shouldAwaitSuccessor(voters)) || shouldAwaitStalledNodes(voters)) {
            replacer.retryLater(this::attempt);
        } else {
            onDone.run();
        }
    }

    /** The nodes that could make this vote unnecessary may be too slow to respond now, but will need it afterwards. */
    private boolean shouldAwaitStalledNodes(VoterConfig voters) {
        return voters.voters().contains(self)
                && voters.voters().stream().filter(replacer::stays).count() < voters.majority()
                && replacer.remaining().canFormMajority();
    }

    private boolean mayShrink(VoterConfig voters) {
        return voters.targetSize() > ShrinkPolicy.MIN_FOUNDERS
                && canReconfigure()
                && ShrinkPolicy.canContinue(voters, replacer::stays);
    }

    private boolean canReconfigure() {
        return replacer.hasMajority() && storages.allAnnounced();
    }

    /** Returns false if no step is left. The other founders may not know of a configuration until it is settled. */
    private boolean startNextStep(Reconfiguration reconfiguration, VoterConfig voters) {
        if (!fenced) {
            reconfiguration.fence(succeeded -> {
                fenced = succeeded;
                afterStep(succeeded);
            });
        } else if (!reconfiguration.isSettled() || !shrink(voters).equals(voters)) {
            replacer.reconfigure(this::shrink, this::afterStep);
        } else {
            return false;
        }
        return true;
    }

    private void afterStep(boolean succeeded) {
        if (succeeded) {
            attempt();
        } else {
            replacer.retryLater(this::attempt);
        }
    }

    /** Removes this node last, because it is the only departing founder that is sure to keep voting until the end. */
    private VoterConfig shrink(VoterConfig voters) {
        var order = Comparator.<Long, Boolean>comparing(replacer::isLive).thenComparing(each -> each == self);
        return replacer.hasCandidate(voters) ? voters : ShrinkPolicy.next(voters, replacer::stays, order);
    }

    private boolean shouldAwaitSuccessor(VoterConfig voters) {
        if (replacer.hasCandidate(voters) && canReconfigure()) {
            // Founders that are leaving too don't count, or each of them would rely on the others.
            return voters.voters().stream().filter(replacer::stays).count() < voters.majority();
        }
        return voters.voters().contains(self) && !hasMajorityWithoutThisNode(voters) && mayHaveSuccessor(voters);
    }

    private boolean hasMajorityWithoutThisNode(VoterConfig voters) {
        long others = voters.voters().stream()
                .filter(each -> each != self && replacer.isLive(each))
                .count();
        return others >= voters.majority();
    }

    /**
     * Whether another node has a journal and isn't a founder, even if it is leaving too. A node that has just joined
     * counts until it has announced its journal: leaving without it could cost the founders their majority for good.
     */
    private boolean mayHaveSuccessor(VoterConfig voters) {
        return !storages.allAnnounced()
                || storages.activeIds().stream()
                        .anyMatch(each ->
                                storages.hasJournal(each) && !voters.voters().contains(each));
    }
}
