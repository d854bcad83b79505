package dev.casty.postgres.journal.lease;

import dev.casty.journal.QueryableStates;
import dev.casty.postgres.database.ConnectionHolder;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.ViewTable;
import dev.casty.postgres.journal.batch.BatchWrite;
import dev.casty.postgres.journal.batch.EntryRun;
import dev.casty.postgres.journal.batch.OptimisticWrite;
import dev.casty.postgres.journal.batch.SideRows;
import dev.casty.postgres.journal.batch.StateTable;
import dev.casty.postgres.journal.query.LoadBatch;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;

/** The connection that currently holds a {@link WriterLease}. */
public final class WriterSession implements ConnectionHolder {
    private static final String SKIP = """
        UPDATE {actor} a SET sequence = a.sequence + 1
        FROM unnest(?::text[], ?::bigint[], ?::integer[], ?::bigint[]) AS g (key, sequence, range, token)
        WHERE a.key = g.key AND a.sequence = g.sequence
        """;

    /** Left out for a single process, which needs no privileges on the fence table. */
    private static final String AND_STILL_OWNED =
            "AND (g.range = -1 OR g.token = (SELECT token FROM {fence} f WHERE f.range = g.range FOR SHARE))";

    private final DatabaseConnection connection;
    private final WriterLease lease;
    private final long initialBatches;
    private final long generation;
    private final StateTable states = new StateTable();
    private final OptimisticWrite fastPath;

    WriterSession(DatabaseConnection connection, WriterLease lease, long initialBatches, long generation) {
        this.connection = connection;
        this.lease = lease;
        this.initialBatches = initialBatches;
        this.generation = generation;
        fastPath = new OptimisticWrite(connection);
    }

    public DatabaseConnection connection() {
        return connection;
    }

    public WriterLease lease() {
        return lease;
    }

    /**
     * Returns the batch counter after the last batch that this process has committed in an earlier session. It decides
     * the outcome of a batch in doubt, so it never includes what other processes have written since.
     */
    public long initialBatches() {
        return initialBatches;
    }

    /** Returns the only generation in which this session can write. */
    public long generation() {
        return generation;
    }

    /** Writes the next batch: all of these runs, or none. The loads may get their result in the same round trip. */
    public BatchWrite.Outcome write(
            List<EntryRun> runs, QueryableStates queryable, Collection<ViewTable> views, LoadBatch loads)
            throws SQLException {
        var rows = new SideRows(runs, states.rowsFor(runs, queryable, connection), views);
        if (fastPath.execute(runs, rows, lease.nextBatch(), loads::takeQueries)) {
            loads.committed();
            return BatchWrite.Outcome.WRITTEN;
        }
        return new BatchWrite(connection, runs, rows, lease.nextBatch()).execute();
    }

    /** Skips one sequence number after each run, so that entries that were queued behind it are refused. */
    public void skip(List<EntryRun> runs) throws SQLException {
        connection.update(
                runs.stream().allMatch(each -> each.range() == -1) ? SKIP : SKIP + AND_STILL_OWNED,
                runs.stream().map(EntryRun::key).toArray(String[]::new),
                runs.stream().mapToLong(EntryRun::sequence).toArray(),
                runs.stream().mapToInt(EntryRun::range).toArray(),
                runs.stream().mapToLong(EntryRun::token).toArray());
    }

    /** See {@link WriterLease#heartbeat}. */
    public boolean heartbeat() throws SQLException {
        return lease.heartbeat(connection);
    }

    public void releaseLease() throws SQLException {
        lease.release(connection);
    }

    @Override
    public void close() {
        connection.close();
    }

    @Override
    public void abandon() {
        connection.abandon();
    }
}
