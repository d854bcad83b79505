package dev.casty.postgres.readmodel;

import dev.casty.codec.CodecException;
import dev.casty.journal.QueryableState;
import dev.casty.journal.QueryableStates;
import dev.casty.journal.Stored;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.postgres.journal.batch.KeyColumn;
import dev.casty.postgres.journal.batch.NullStateLog;
import dev.casty.postgres.journal.batch.StateRows;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One {@link Backfill} of the queryable states. A state is written only if its actor hasn't changed since it was read. */
public final class StateBackfill implements Backfill.Target<StateBackfill.Row> {
    private static final Logger LOG = LoggerFactory.getLogger(StateBackfill.class);

    /** Only actors whose rows differ are locked, because a lock is itself a write. */
    private static final String WRITE = """
        WITH differing AS MATERIALIZED (
            SELECT g.* FROM unnest(?::text[], ?::bigint[], ?::text[], ?::text[], ?::text[], ?::text[])
                AS g (key, sequence, type, behavior, state, actor_key)
            LEFT JOIN LATERAL (SELECT * FROM {state} WHERE key = g.key OFFSET 0) s ON true
            WHERE (s.type, s.behavior, s.state%4$s) IS DISTINCT FROM (g.type, g.behavior, g.state::jsonb%2$s)
        ), given AS MATERIALIZED (
            SELECT g.*, a.changed_at FROM differing g
            CROSS JOIN LATERAL (SELECT changed_at FROM {actor} WHERE key = g.key AND sequence = g.sequence FOR SHARE) a
        ), removed AS (
            DELETE FROM {state} s USING given g WHERE g.type IS NULL AND s.key = ANY (ARRAY [g.key]) RETURNING 1
        ), written AS (
            INSERT INTO {state} (key, type, behavior, changed_at, state%1$s)
            SELECT g.key, g.type, g.behavior, g.changed_at, g.state::jsonb%2$s FROM given g WHERE g.type IS NOT NULL
            ON CONFLICT (key) DO UPDATE SET (type, behavior, state%1$s) =
                (excluded.type, excluded.behavior, excluded.state%3$s)
            RETURNING 1
        )
        SELECT (SELECT count(*) FROM removed) + (SELECT count(*) FROM written)
        """;

    private final DatabaseConnection connection;
    private final QueryableStates states;
    private final String statement;
    private final boolean skipsRefused;
    private final NullStateLog nullStates = new NullStateLog();
    private boolean hasWarned;

    /** The state to write if the actor still has this sequence number. */
    public record Row(String key, long sequence, @Nullable QueryableState state) {}

    private StateBackfill(DatabaseConnection connection, QueryableStates states, boolean skipsRefused)
            throws SQLException {
        this.connection = connection;
        this.states = states;
        this.skipsRefused = skipsRefused;
        statement = KeyColumn.isWritten(connection, states)
                ? WRITE.formatted(", actor_key", ", g.actor_key::text[]", ", excluded.actor_key", ", s.actor_key")
                : WRITE.formatted("", "", "", "");
    }

    /** Checks all actors, and returns the number of rows that were missing, outdated or obsolete. */
    public static long refresh(DatabaseConnection connection, QueryableStates states) throws SQLException {
        return new StateBackfill(connection, states, false).run(Backfill.EVER);
    }

    /** Checks the actors that have changed since an SQL timestamp. A row that the database refuses is only logged. */
    static long catchUp(DatabaseConnection connection, QueryableStates states, String since) throws SQLException {
        return new StateBackfill(connection, states, true).run(since);
    }

    private long run(String since) throws SQLException {
        var pass = new Backfill<>(connection, this);
        new ActorScan(connection, "SELECT key, changed_at::text, NULL::text FROM changed", pass).checkAll("", since);
        return pass.written();
    }

    @Override
    public @Nullable Row compute(Backfill.Candidate actor, Stored stored) {
        try {
            var state = states.of(actor.key(), stored);
            nullStates.check(actor.key(), state);
            return new Row(actor.key(), stored.sequence(), state);
        } catch (CodecException _) {
            return null; // the class belongs to another program, or the state to a later release
        }
    }

    @Override
    public long chars(Row row) {
        var json = row.state() == null ? null : row.state().json();
        return json == null ? 0 : json.length();
    }

    @Override
    public long write(List<Row> rows) throws SQLException {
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
    }

    private static @Nullable String[] column(List<Row> rows, Function<QueryableState, @Nullable String> value) {
        return StateRows.column(rows.stream().map(Row::state), value);
    }

    @Override
    public @Nullable Row refused(Row row, SQLException error) throws SQLException {
        if (!hasWarned) {
            hasWarned = true;
            LOG.warn(
                    "The database refused the @Queryable state of {} in a backfill: {}. Its row is missing, outdated or"
                            + " without JSON, and further refusals are not logged. Fix the cause, then call"
                            + " refreshStates()",
                    row.key(),
                    SqlErrorKind.describe(error));
        }
        var state = row.state();
        if (state != null && state.json() != null) {
            return new Row(row.key(), row.sequence(), new QueryableState(state.type(), state.behavior(), null));
        } else if (skipsRefused) {
            return null;
        }
        throw error;
    }
}
