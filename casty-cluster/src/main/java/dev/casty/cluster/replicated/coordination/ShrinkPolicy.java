package dev.casty.cluster.replicated.coordination;

import dev.casty.cluster.storage.VoterConfig;
import java.util.Comparator;
import java.util.function.LongPredicate;

/**
 * Decides when founders are removed without a successor. That happens only if it lowers the number of votes in a
 * majority, because an absent founder otherwise costs nothing, and can vote as soon as it returns. One absent founder
 * out of five therefore keeps its seat. The target size doesn't change, so nodes that join later fill the vacancies.
 */
final class ShrinkPolicy {
    /** Two founders need as many votes as three, and with one, the cluster would depend on a single disk. */
    static final int MIN_FOUNDERS = 3;

    /** The majority of the smallest configuration. */
    static final int MIN_MAJORITY = MIN_FOUNDERS / 2 + 1;

    private ShrinkPolicy() {}

    /** Returns whether enough founders stay to form a majority of the smallest configuration. */
    static boolean canContinue(VoterConfig voters, LongPredicate stays) {
        return count(voters, stays) >= MIN_MAJORITY;
    }

    /**
     * Returns the configuration without one more departing founder, or the same one if it should not shrink.
     *
     * @param order sorts the founders that are least likely to vote again first
     */
    static VoterConfig next(VoterConfig voters, LongPredicate stays, Comparator<Long> order) {
        long finalSize = Math.max(MIN_FOUNDERS, count(voters, stays));
        if (!canContinue(voters, stays) || majorityOf(finalSize) >= voters.majority()) {
            return voters;
        }
        return voters.without(voters.voters().reversed().stream()
                .filter(each -> !stays.test(each))
                .min(order)
                .orElseThrow());
    }

    private static long count(VoterConfig voters, LongPredicate stays) {
        return voters.voters().stream().filter(stays::test).count();
    }

    private static long majorityOf(long size) {
        return size / 2 + 1;
    }
}
