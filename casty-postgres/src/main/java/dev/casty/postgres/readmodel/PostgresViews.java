package dev.casty.postgres.readmodel;

import dev.casty.Health;
import dev.casty.postgres.database.ConnectionPool;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.Piggyback;
import dev.casty.postgres.database.ViewTable;
import dev.casty.postgres.journal.query.BatchStateRead;
import dev.casty.query.ViewNotReadyException;
import dev.casty.runtime.storage.readmodel.ViewStore;
import dev.casty.spi.KeyType;
import dev.casty.spi.ViewSelection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Queries the tables of the views. Each query reads in the same round trip whether the columns that it needs are complete. */
final class PostgresViews implements ViewStore, AutoCloseable {
    private static final long WAIT_MILLIS = 20;

    /** Unlike the journal's own statements, a query needs the planner's choice between indexes. */
    private static final String PLANNING =
            ", set_config('plan_cache_mode', 'auto', true), set_config('enable_bitmapscan', 'on', true),"
                    + " set_config('enable_seqscan', 'on', true)";

    private final Map<KeyType<?>, ViewTable> tables;
    private final String statusQuery;
    private final ConnectionPool pool;
    private final ViewUpkeep upkeep;
    private final Duration maxWait;

    /** The rows of a query, and the condition of the view just before it ran. */
    private record Answer<T>(List<T> rows, List<ViewRegistry.Part> parts) {}

    PostgresViews(
            Map<KeyType<?>, ViewTable> tables,
            ViewRegistry registry,
            ConnectionPool pool,
            ViewUpkeep upkeep,
            Duration timeout) {
        this.tables = tables;
        this.pool = pool;
        this.upkeep = upkeep;
        statusQuery = registry.statusQuery(PLANNING);
        maxWait = timeout.dividedBy(2);
    }

    private ViewTable table(KeyType<?> key) {
        var table = tables.get(key);
        if (table == null) {
            throw new IllegalStateException(
                    "the view of " + key.type().name() + " was not on the class path when the journal was opened");
        }
        return table;
    }

    @Override
    public List<Match> select(
            KeyType<?> key, ViewSelection selection, @Nullable Match after, int limit, RowSource rows) {
        var table = table(key);
        var matches = new ArrayList<Match>();
        for (var sql : ViewSql.after(table, selection, after)) {
            if (matches.size() < limit) {
                var answer = whenReady(
                        table,
                        selection,
                        sql.select(limit - matches.size()),
                        sql.parameters(),
                        row -> match(table, selection, row));
                matches.addAll(
                        answer.parts().stream().allMatch(ViewRegistry.Part::isReady)
                                ? answer.rows()
                                : recomputed(key, answer.rows(), rows));
            }
        }
        return matches;
    }

    private static Match match(ViewTable table, ViewSelection selection, ResultSet row) throws SQLException {
        var columns = table.view().columns();
        var values = new @Nullable Object[columns.size()];
        for (int at = 0; at < values.length; at++) {
            Class<?> type = columns.get(at).type() == Instant.class
                    ? OffsetDateTime.class
                    : columns.get(at).type();
            Object value = row.getObject(at + 2, type);
            values[at] = value instanceof OffsetDateTime time ? time.toInstant() : value;
        }
        return new Match(
                row.getString(1),
                selection.sortColumn() < 0 ? null : values[selection.sortColumn()],
                Arrays.asList(values));
    }

    /** While rows of another version may exist, they only select the actors, and the values come from the states. */
    private List<Match> recomputed(KeyType<?> key, List<Match> matches, RowSource rows) {
        var result = new ArrayList<Match>();
        while (result.size() < matches.size()) {
            var keys = matches.stream().skip(result.size()).map(Match::key).toList();
            for (var state : pool.run("a query on a view", connection -> BatchStateRead.leading(connection, keys))) {
                var match = matches.get(result.size());
                result.add(new Match(match.key(), match.sortValue(), rows.rowOf(key, match.key(), state.entries())));
            }
        }
        return result;
    }

    @Override
    public long count(KeyType<?> key, ViewSelection selection, RowSource rows) {
        var table = table(key);
        var sql = new ViewSql(table, selection);
        return whenReady(table, selection, sql.count(), sql.parameters(), row -> row.getLong(1))
                .rows()
                .getFirst();
    }

    /** Waits briefly for a backfill, because the one after a restart usually has next to nothing to do. */
    private <T> Answer<T> whenReady(
            ViewTable table,
            ViewSelection selection,
            String sql,
            List<Object> parameters,
            DatabaseConnection.RowMapper<T> mapper) {
        var needed = new HashSet<>(Set.of(ViewRegistry.ROWS));
        IntStream.concat(
                        IntStream.of(selection.sortColumn()),
                        selection.filters().stream().mapToInt(ViewSelection.Filter::column))
                .filter(column -> column >= 0)
                .forEach(column -> needed.add(table.columns().get(column).name()));
        long deadline = System.nanoTime() + maxWait.toNanos();
        while (true) {
            var answer = query(table, sql, parameters, mapper);
            var parts = answer.parts().stream()
                    .filter(each -> needed.contains(each.name()))
                    .toList();
            if (parts.size() == needed.size() && parts.stream().allMatch(ViewRegistry.Part::isReady)) {
                return answer;
            }
            var failure = upkeep.failure(table);
            if (parts.stream().anyMatch(ViewRegistry.Part::hasForeignWriter)) {
                throw notReady(
                        table,
                        "a running process doesn't write the view or one of the query's columns. Finish the"
                                + " deployment");
            } else if (failure != null) {
                throw notReady(table, "its backfill fails: " + failure);
            } else if (System.nanoTime() - deadline > 0
                    || Thread.currentThread().isInterrupted()) {
                throw notReady(table, "it is being backfilled. Retry later");
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(WAIT_MILLIS));
        }
    }

    private static ViewNotReadyException notReady(ViewTable table, String reason) {
        return new ViewNotReadyException(
                "the view " + table.view().name() + " can't answer this query, because " + reason);
    }

    private <T> Answer<T> query(
            ViewTable table, String sql, List<Object> parameters, DatabaseConnection.RowMapper<T> mapper) {
        return pool.run("a query on the view " + table.view().name(), connection -> {
            var query = new RowQuery<>(sql, parameters, mapper, new ArrayList<>());
            var parts = connection.queryWith(
                    query, statusQuery, ViewRegistry::part, List.of(table.view().name(), ViewRegistry.parts(table)));
            return new Answer<>(query.rows(), parts);
        });
    }

    private record RowQuery<T>(
            String sql, List<Object> parameters, DatabaseConnection.RowMapper<T> mapper, List<T> rows)
            implements Piggyback {
        @Override
        public void accept(ResultSet result) throws SQLException {
            while (result.next()) {
                rows.add(mapper.map(result));
            }
        }
    }

    @Override
    public void startBackfill(RowSource rows) {
        upkeep.startBackfill(rows);
    }

    @Override
    public List<Health.Reason> health() {
        return upkeep.health();
    }

    @Override
    public void close() {
        upkeep.close();
    }
}
