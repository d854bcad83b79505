package dev.casty.cluster.authority.register;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.authority.register.RegisterMessage.Recalled;
import java.util.HashMap;
import java.util.Map;

/**
 * Counts the responses to a register read that skips Paxos. A value that a majority has accepted in the same ballot is
 * chosen, and every later round will see it. Such a read neither preempts other proposers nor causes disk writes.
 */
final class Poll {
    private final Ballot ballot;
    private final Charter charter;
    private final Map<Long, Recalled> answers = new HashMap<>();

    /** The outcome so far. */
    sealed interface Result {}

    /** The register holds this value. */
    record Decided(Register register) implements Result {}

    /** No majority can agree, because a round is in progress or was abandoned. */
    record Undecided() implements Result {}

    /** More responses are needed. */
    record Open() implements Result {}

    Poll(Ballot ballot, Charter charter) {
        this.ballot = ballot;
        this.charter = charter;
    }

    Ballot ballot() {
        return ballot;
    }

    Result answered(long founder, Recalled answer) {
        answers.put(founder, answer);
        int most = 0;
        for (var each : answers.values()) {
            int same = countOf(each.accepted());
            if (same >= charter.majority()) {
                return new Decided(each.register());
            }
            most = Math.max(most, same);
        }
        int missing = charter.stores().size() - answers.size();
        return most + missing < charter.majority() ? new Undecided() : new Open();
    }

    private int countOf(Ballot accepted) {
        return accepted.equals(Ballot.UNKNOWN)
                ? 0
                : (int) answers.values().stream()
                        .filter(each -> each.accepted().equals(accepted))
                        .count();
    }
}
