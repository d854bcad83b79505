package dev.casty.cluster.replicated.paxos;

import java.util.Comparator;

/**
 * A Paxos ballot number, which uniquely identifies and orders a round.
 *
 * @param number greater than any that the proposer has seen
 * @param proposer the proposer's ID, which breaks ties
 */
record Ballot(long number, long proposer) implements Comparable<Ballot> {
    /** Lower than the ballot of any round. */
    static final Ballot NONE = new Ballot(0, 0);
    /** Stands in for a ballot that the acceptor doesn't report. No round uses it, because ballot numbers start at 1. */
    static final Ballot UNKNOWN = new Ballot(0, -1);

    private static final Comparator<Ballot> ORDER =
            Comparator.comparingLong(Ballot::number).thenComparingLong(Ballot::proposer);

    /** Returns the immediate successor: no proposer's ballot lies between the two. */
    Ballot next() {
        return new Ballot(number, proposer + 1);
    }

    @Override
    public int compareTo(Ballot other) {
        return ORDER.compare(this, other);
    }
}
