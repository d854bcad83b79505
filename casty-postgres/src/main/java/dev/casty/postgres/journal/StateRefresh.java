package dev.casty.postgres.journal;

import dev.casty.codec.CodecException;
import dev.casty.journal.JournalException;
import dev.casty.journal.QueryableState;
import dev.casty.journal.QueryableStates;
import dev.casty.postgres.database.Database;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.Migrator;
import dev.casty.postgres.database.Schema;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.postgres.journal.batch.KeyColumn;
import dev.casty.postgres.journal.batch.StateRows;
import dev.casty.postgres.journal.query.BatchStateRead;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites the queryable states of all actors from their entries. Systems may run meanwhile: a state is written only if
 * its actor hasn't changed since it was read.
 */
public final class StateRefresh {
    private static final int PAGE = 50;
    private static final String NEXT_KEYS = "SELECT key FROM {actor} WHERE key > ? ORDER BY key LIMIT " + PAGE;

    private static final String WRITE = """
        WITH given AS MATERIALIZED (
            SELECT g.*, a.changed_at FROM unnest(?::text[], ?::bigint[], ?::text[], ?::text[], ?::text[], ?::text[])
                AS g (key, sequence, type, behavior, state, actor_key)
            JOIN {actor} a ON a.key = g.key AND a.sequence = g.sequence FOR SHARE OF a
        ), removed AS (
            DELETE FROM {state} s USING given g WHERE g.type IS NULL AND s.key = g.key RETURNING 1
        ), written AS (
            INSERT INTO {state} AS s (key, type, behavior, changed_at, state%1$s)
            SELECT g.key, g.type, g.behavior, g.changed_at, g.state::jsonb%2$s FROM given g WHERE g.type IS NOT NULL
            ON CONFLICT (key) DO UPDATE SET (type, behavior, state%1$s) =
                    (excluded.type, excluded.behavior, excluded.state%3$s)
                WHERE (s.type, s.behavior, s.state%4$s)
                    IS DISTINCT FROM (excluded.type, excluded.behavior, excluded.state%3$s)
            RETURNING 1
        )
        SELECT (SELECT count(*) FROM removed) + (SELECT count(*) FROM written)
        """;

    /** Bounds how long a running system can be blocked by a lock conflict with this transaction. */
    private static final String LOCK_TIMEOUT = "SET LOCAL lock_timeout = '200ms'";

    /** A page is written early once it has this much JSON, of which the driver makes several copies. */
    private static final int MAX_BATCH_CHARS = 1 << 20;

    private static final int MAX_TRIES = 100;

    private final DatabaseConnection connection;
    private final QueryableStates states;
    private final String statement;

    /** The state to write if the actor still has this sequence number. */
    private record Row(String key, long sequence, @Nullable QueryableState state) {
        long chars() {
            var json = state == null ? null : state.json();
            return json == null ? 0 : json.length();
        }
    }

    private StateRefresh(DatabaseConnection connection, QueryableStates states) throws SQLException {
        this.connection = connection;
        this.states = states;
        statement = KeyColumn.isWritten(connection, states)
                ? WRITE.formatted(", actor_key", ", g.actor_key::text[]", ", excluded.actor_key", ", s.actor_key")
                : WRITE.formatted("", "", "", "");
    }

    /** Returns the number of rows that were missing, outdated or obsolete. */
    public static long run(Database database, boolean migrates) {
        var states = new QueryableStates();
        try (var connection = database.connect(Purposes.STATE_REFRESH, opening -> {
            new Migrator(opening).require(Schema.STATES, migrates);
            KeyColumn.addIfWanted(opening, states, migrates);
        })) {
            return new StateRefresh(connection, states).run();
        } catch (SQLException e) {
            throw new JournalException(
                    "the states in " + database.describe() + " can't be refreshed: " + SqlErrorKind.describe(e)
                            + ". The rows written so far remain, and a retry is safe",
                    e);
        }
    }

    private long run() throws SQLException {
        long changed = 0;
        for (var keys = keysAfter(""); !keys.isEmpty(); keys = keysAfter(keys.getLast())) {
            var rows = new ArrayList<Row>();
            for (var key : keys) {
                read(key, rows);
                if (rows.stream().mapToLong(Row::chars).sum() >= MAX_BATCH_CHARS) {
                    changed += write(rows, 1);
                    rows.clear();
                }
            }
            changed += write(rows, 1);
        }
        return changed;
    }

    private List<String> keysAfter(String key) throws SQLException {
        return connection.query(NEXT_KEYS, row -> row.getString(1), key);
    }

    /** Reads one state at a time, because it may be large. States of unknown classes are skipped. */
    private void read(String key, List<Row> rows) throws SQLException {
        var stored = BatchStateRead.one(connection, key);
        try {
            rows.add(new Row(key, stored.sequence(), states.of(key, stored)));
        } catch (CodecException e) {
            // The class belongs to another program.
        }
    }

    private long write(List<Row> rows, int tries) throws SQLException {
        if (rows.isEmpty()) {
            return 0;
        }
        try {
            return write(rows);
        } catch (SQLException e) {
            boolean isLocked = SqlErrorKind.isLockConflict(e);
            if (!isLocked && SqlErrorKind.of(e) != SqlErrorKind.REFUSED) {
                throw e;
            } else if (rows.size() > 1) {
                int half = rows.size() / 2;
                return write(rows.subList(0, half), 1) + write(rows.subList(half, rows.size()), 1);
            } else if (isLocked && tries < MAX_TRIES) {
                return write(rows, tries + 1);
            }
            var row = rows.getFirst();
            if (isLocked || row.state() == null || row.state().json() == null) {
                throw e;
            }
            var withoutJson = new QueryableState(row.state().type(), row.state().behavior(), null);
            return write(List.of(new Row(row.key(), row.sequence(), withoutJson)), 1);
        }
    }

    private long write(List<Row> rows) throws SQLException {
        return connection.inTransaction(() -> {
            connection.execute(LOCK_TIMEOUT);
            return connection.queryLong(
                    statement,
                    rows.stream().map(Row::key).toArray(String[]::new),
                    rows.stream().mapToLong(Row::sequence).toArray(),
                    column(rows, QueryableState::type),
                    column(rows, QueryableState::behavior),
                    column(rows, QueryableState::json),
                    rows.stream()
                            .map(each -> KeyColumn.value(states, each.key(), each.state()))
                            .toArray(String[]::new));
        });
    }

    private static @Nullable String[] column(List<Row> rows, Function<QueryableState, @Nullable String> value) {
        return StateRows.column(rows.stream().map(Row::state), value);
    }
}
