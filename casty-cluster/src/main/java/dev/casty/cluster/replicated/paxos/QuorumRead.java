package dev.casty.cluster.replicated.paxos;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.replicated.paxos.PaxosMessage.ReadResult;
import dev.casty.cluster.storage.VoterConfig;
import java.util.HashMap;
import java.util.Map;

/**
 * Counts the responses to a register read that skips Paxos. A value that a majority has accepted in the same ballot is
 * chosen, and every later round will see it. Such a read neither preempts other proposers nor causes disk writes.
 */
final class QuorumRead {

    private final VoterConfig config;
    private final Map<Long, ReadResult> responses = new HashMap<>();

    /** The outcome so far. */
    sealed interface Result {}

    /** The register holds this value. */
    record Decided(Register register) implements Result {}

    /** No majority can agree, because a round is in progress or was abandoned. */
    record Undecided() implements Result {}

    /** More responses are needed. */
    record Incomplete() implements Result {}

    QuorumRead(VoterConfig config) {

        this.config = config;
    }

    Result onResponse(long voter, ReadResult response) {
        responses.put(voter, response);
        int largestGroup = 0;
        for (var each : responses.values()) {
            int same = countOf(each.accepted());
            if (same >= config.majority()) {
                return new Decided(each.register());
            }
            largestGroup = Math.max(largestGroup, same);
        }
        int missing = config.voters().size() - responses.size();
        return largestGroup + missing < config.majority() ? new Undecided() : new Incomplete();
    }

    /** Returns whether a majority has responded without agreeing, so that only a round can decide without the rest. */
    boolean isSplit() {
        return responses.size() >= config.majority();
    }

    private int countOf(Ballot accepted) {
        return accepted.equals(Ballot.UNKNOWN)
                ? 0
                : (int) responses.values().stream()
                        .filter(each -> each.accepted().equals(accepted))
                        .count();
    }
}
