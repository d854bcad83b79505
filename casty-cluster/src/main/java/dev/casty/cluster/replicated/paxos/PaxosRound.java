package dev.casty.cluster.replicated.paxos;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Promise;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Counts the promises (phase 1) and acceptances (phase 2) for one Paxos ballot. */
final class PaxosRound {
    private final Ballot ballot;
    private final int quorum;
    private final Set<Long> promised = new HashSet<>();
    private final List<Promise> promises = new ArrayList<>();
    private final Set<Long> accepted = new HashSet<>();
    private @Nullable Register proposed;

    PaxosRound(Ballot ballot, int quorum) {
        this.ballot = ballot;
        this.quorum = quorum;
    }

    Ballot ballot() {
        return ballot;
    }

    /** Records a promise, and returns whether it completes a quorum. */
    boolean onPromise(long voter, Promise promise) {
        if (proposed != null || !promised.add(voter)) {
            return false;
        }
        promises.add(promise);
        return promised.size() == quorum;
    }

    /** Returns the value with the highest accepted ballot among the promises. */
    Register highestAccepted() {
        return Collections.max(promises, Comparator.comparing(Promise::accepted))
                .register();
    }

    /** Returns whether that value is known to be chosen, because the whole quorum accepted it in the same ballot. */
    boolean isChosen() {
        var first = promises.getFirst().accepted();
        return promises.stream().allMatch(each -> each.accepted().equals(first));
    }

    void propose(Register register) {
        proposed = register;
    }

    /** Records an acceptance, and returns whether it completes a quorum. */
    boolean onAccepted(long voter) {
        return proposed != null && accepted.add(voter) && accepted.size() == quorum;
    }

    /** Returns the proposed value, or null before phase 2. */
    @Nullable
    Register proposed() {
        return proposed;
    }

    int responseCount() {
        return Math.max(promised.size(), accepted.size());
    }
}
