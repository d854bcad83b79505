package dev.casty.postgres.budget;

import java.util.ArrayList;

/**
 * The division of {@code maxConnections} among the kinds of work, apart from the permanent connections.
 *
 * <p>Work that can wait for other work never shares its last connection with it. A projection's handler may query a
 * view, and that query may wait for a backfill, so each of the three has a connection if the program can need it.
 *
 * @param queries for queries on views and on the event log, and for the outbox's relay. If it is 0, erasures use the
 *     connection for upkeep
 * @param projections for the transactions of projections that bring none of their own
 * @param extraReaders for loading states, in addition to the permanent reader
 * @param upkeep for backfills, audits and repairs of the catalog
 */
public record ConnectionShares(int queries, int projections, int extraReaders, int upkeep) {
    /** The minimum of a single process without read models. */
    public static final int LOWEST_MINIMUM = 3;

    /** Four passes over views, two over queryable states, and two repairs. */
    private static final int MAX_UPKEEP = 8;

    /**
     * The properties of a process that determine its minimum.
     *
     * @param isNode whether it is a cluster node, which has a permanent connection for its leases
     */
    public record Needs(boolean isNode, boolean hasViews, boolean hasEventLog) {
        /** The smallest {@code maxConnections}, without an outbox. */
        public int minimum() {
            return LOWEST_MINIMUM + (isNode ? 1 : 0) + queries() + projections();
        }

        int queries() {
            return hasViews || hasEventLog ? 1 : 0;
        }

        int projections() {
            return hasEventLog ? 1 : 0;
        }

        String describe() {
            var uses = new ArrayList<String>();
            uses.add("commits");
            uses.add("loading states");
            if (isNode) {
                uses.add("the cluster's leases");
            }
            if (queries() > 0) {
                uses.add("queries");
            }
            if (projections() > 0) {
                uses.add("projections");
            }
            return "one each for " + String.join(", ", uses) + " and background work";
        }
    }

    /**
     * Gives each kind of work its minimum, and deals the rest in turn to those that can use more. Queries come first, so
     * that one connection above the minimum is enough for an outbox.
     *
     * @param readers the setting of that name
     * @throws IllegalArgumentException if {@code max} is below the minimum
     */
    public static ConnectionShares divide(int max, Needs needs, int readers) {
        if (max < needs.minimum()) {
            throw new IllegalArgumentException("maxConnections must be at least " + needs.minimum()
                    + " for this program, but was " + max + ". It needs " + needs.describe()
                    + ", and one more if it has an outbox");
        }
        int[] shares = {needs.queries(), needs.projections(), 0, 1};
        int[] limits = {needs.queries() == 0 ? 2 : readers + 1, needs.hasEventLog() ? max : 0, readers - 1, MAX_UPKEEP};
        int spare = max - needs.minimum();
        for (int before = -1; spare != before; ) {
            before = spare;
            for (int kind = 0; kind < shares.length && spare > 0; kind++) {
                if (shares[kind] < limits[kind]) {
                    shares[kind]++;
                    spare--;
                }
            }
        }
        return new ConnectionShares(shares[0], shares[1], shares[2], shares[3]);
    }
}
