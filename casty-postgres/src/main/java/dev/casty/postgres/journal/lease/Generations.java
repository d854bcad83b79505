package dev.casty.postgres.journal.lease;

import dev.casty.journal.OpenSharedJournal;
import dev.casty.postgres.database.DatabaseConnection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Tracks the {@linkplain OpenSharedJournal#generation generation} of tables that a cluster shares. Thread-safe.
 *
 * <p>A node can verify only its own commits, so any event that could have lost another node's commits starts a new
 * generation. One row of the writer table holds the generation ({@code session}), along with the start time of the
 * server ({@code backend_start}) and the file node of the table ({@code batch}) when it began. A failover, a restart or
 * a physical restore changes the former, and restoring a dump changes the latter.
 *
 * <p>Every transaction checks that row, because a connection can survive a restore, or a failover behind a pooler. A
 * connection belongs to one generation, and is replaced when the check fails.
 */
public final class Generations {
    /** The generation of an operation that belongs to none. */
    static final long NONE = -1;

    private static final String ROW = "id = -1";
    private static final String SAME_STORAGE =
            "backend_start = pg_postmaster_start_time() AND batch = pg_relation_filenode(tableoid)";

    /** The first generation is 0, so that nodes of a release without generations keep their tokens. */
    private static final String CREATE = """
        INSERT INTO {writer} (id, name, session, batch, backend_start)
        VALUES (-1, 'generation', 0, pg_relation_filenode(?::regclass), pg_postmaster_start_time())
        ON CONFLICT DO NOTHING
        """;

    /** The gap exceeds the tokens that were issued and lost, even if the new server's clock is behind. */
    private static final String ADVANCE = """
        UPDATE {writer} SET backend_start = pg_postmaster_start_time(), batch = pg_relation_filenode(tableoid),
            session = greatest((extract(epoch FROM clock_timestamp()) * 1000000)::bigint,
                greatest(session, ?, (SELECT max(token) FROM {fence})) + 1000000)
        WHERE %s AND (NOT (%s) OR session < ? OR session = ?)
        """.formatted(ROW, SAME_STORAGE);

    private final AtomicLong current = new AtomicLong();

    /** Returns the latest generation that this node has seen. */
    public long current() {
        return current.get();
    }

    /**
     * Returns the generation of the database, after starting a new one if necessary. Must run in a transaction.
     *
     * @param lost a generation in which this node has lost commits, or {@link #NONE}
     */
    long refresh(DatabaseConnection connection, long lost) throws SQLException {
        long known = current();
        connection.update(CREATE, connection.tables().name("writer"));
        connection.update(ADVANCE, known, known, lost);
        return connection.queryLong("SELECT session FROM {writer} WHERE " + ROW);
    }

    /** Adopts a generation whose transaction has committed, and restricts the connection to it. */
    public void bind(DatabaseConnection connection, long generation) throws SQLException {
        current.accumulateAndGet(generation, Math::max);
        connection.guard(
                "EXISTS (SELECT FROM {writer} WHERE %s AND session = %s AND %s)"
                        .formatted(ROW, generation, SAME_STORAGE),
                () -> current() == generation);
    }

    /** Restricts a new connection to the generation of its database. */
    public void join(DatabaseConnection connection) throws SQLException {
        bind(connection, connection.inTransaction(() -> refresh(connection, NONE)));
    }
}
