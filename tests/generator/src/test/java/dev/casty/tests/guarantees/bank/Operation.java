package dev.casty.tests.guarantees.bank;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What a client knows about one ask, delivery or transaction, including all of its repetitions. Every write appends the
 * operation's number to a list, so a list that is read names the exact writes that precede the read.
 */
final class Operation {
    static final long NEVER = Long.MAX_VALUE;

    final int number;
    final Set<Integer> writes;
    final long invokedAt;

    /** The lists as the operation found them, by key. */
    final Map<Integer, List<Integer>> reads = new TreeMap<>();

    volatile long completedAt = NEVER;
    volatile Status status = Status.UNKNOWN;

    enum Status {
        DONE,
        /** It has changed nothing, but may have read. */
        NOT_DONE,
        UNKNOWN
    }

    Operation(int number, Set<Integer> writes, long invokedAt) {
        this.number = number;
        this.writes = writes;
        this.invokedAt = invokedAt;
    }

    @Override
    public String toString() {
        return "#" + number + " " + status + " [" + invokedAt + ", " + (completedAt == NEVER ? "" : completedAt)
                + "] writes " + writes + " reads " + reads;
    }
}
