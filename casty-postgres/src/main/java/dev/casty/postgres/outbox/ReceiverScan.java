package dev.casty.postgres.outbox;

import java.sql.SQLException;
import java.util.List;

/** Cycles through the receivers that have rows in the outbox table, and reads their rows. Not thread-safe. */
public interface ReceiverScan {
    /** The maximum number of receivers in a page, which must fit into one message between nodes. */
    int PAGE_RECEIVERS = 1024;

    /** The oldest rows of distinct receivers. The page after the last one is the first of the next round. */
    record Page(List<OldestRow> rows, boolean isLast) {}

    /** A receiver, and the number of rows for which the relay has room. */
    record Quota(OldestRow oldest, int rows) {}

    /** Returns the next page, which may be empty even if it isn't the last. */
    Page nextPage() throws SQLException;

    /**
     * Returns a batch for some receivers of the current page. For each receiver, it has the oldest rows without a gap,
     * in the order of their insertion. They are read in one statement, so that no row overtakes one that was committed
     * before it.
     */
    List<OutboxRow> readBatch(List<Quota> quotas) throws SQLException;
}
