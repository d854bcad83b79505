package dev.casty.postgres.readmodel;

import dev.casty.Health;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.postgres.catalog.Catalog;
import dev.casty.postgres.database.ConnectionPool;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.Piggyback;
import dev.casty.postgres.database.ViewTable;
import dev.casty.postgres.journal.query.BatchStateRead;
import dev.casty.postgres.journal.query.CheckedState;
import dev.casty.query.ViewNotReadyException;
import dev.casty.runtime.storage.readmodel.Omissions;
import dev.casty.runtime.storage.readmodel.RowFailure;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Queries the tables of the views, and runs their {@link Upkeep}. Each query reads in the same round trip whether the
 * columns that it needs are complete.
 */
final class PostgresViews implements ViewStore, AutoCloseable {
    private static final long WAIT_MILLIS = 20;

    /** Replaces a query while it waits, because it may be expensive. */
    private static final String NO_ROWS = "SELECT 1 WHERE false";

    /**
     * Unlike the journal's own statements, a query needs the planner's choice between indexes, and for its own values: the
     * best index for a common value reads the whole table to find a rare one.
     */
    private static final String PLANNING =
            ", set_config('plan_cache_mode', 'force_custom_plan', true), set_config('enable_bitmapscan', 'on', true),"
                    + " set_config('enable_seqscan', 'on', true)";

    private final Map<KeyType<?>, TrackedView> views = new LinkedHashMap<>();
    private final String statusQuery;
    private final ConnectionPool pool;
    private final ViewChecks checks;
    private final Upkeep upkeep;
    private final Catalog catalog;
    private final Duration startupWait;

    /** The rows of a query, and the condition of the view just before it ran. */
    private record Answer<T>(List<T> rows, List<ViewRegistry.Part> parts, boolean isValid) {}

    PostgresViews(
            Map<KeyType<?>, ViewTable> tables,
            ViewRegistry registry,
            ConnectionPool pool,
            ViewChecks checks,
            DatabaseConnection.Work<DatabaseConnection> connector,
            Duration timeout,
            Catalog catalog) {
        this.pool = pool;
        this.catalog = catalog;
        statusQuery = registry.statusQuery(PLANNING);
        startupWait = timeout;
        this.checks = checks;
        tables.forEach((key, table) -> views.put(key, new TrackedView(key, table, registry, catalog, checks)));
        upkeep = new Upkeep("casty-postgres-views", List.copyOf(views.values()), connector, timeout);
        if (!views.isEmpty()) {
            upkeep.checkNow();
        }
    }

    private TrackedView view(KeyType<?> key) {
        var view = views.get(key);
        if (view == null) {
            throw new IllegalStateException(
                    "the view of " + key.type().name() + " was not on the class path when the journal was opened");
        }
        return view;
    }

    @Override
    public List<Match> select(Request request, @Nullable Match after, int limit) {
        var view = view(request.key());
        var matches = new ArrayList<Match>();
        for (var sql : ViewSql.after(view.table(), request.selection(), after)) {
            if (matches.size() < limit) {
                var answer = whenReady(
                        view,
                        request,
                        sql.select(limit - matches.size()),
                        sql.parameters(),
                        row -> match(view.table(), request.selection(), row));
                matches.addAll(
                        view.parts().isComplete(answer.parts())
                                ? answer.rows()
                                : recomputed(view, request, answer.rows()));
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
            values[at] = value instanceof OffsetDateTime time ? instant(time) : value;
        }
        return new Match(
                row.getString(1),
                selection.sortColumn() < 0 ? null : values[selection.sortColumn()],
                Arrays.asList(values));
    }

    /** The driver has its own values for the infinities. */
    private static Instant instant(OffsetDateTime time) {
        if (time.equals(OffsetDateTime.MAX)) {
            return Instant.MAX;
        }
        return time.equals(OffsetDateTime.MIN) ? Instant.MIN : time.toInstant();
    }

    /** While rows of another version may exist, they only select the actors, and the values come from the states. */
    private List<Match> recomputed(TrackedView view, Request request, List<Match> matches) {
        var result = new ArrayList<Match>();
        var failures = new TreeMap<String, RowFailure>();
        while (result.size() < matches.size()) {
            var keys = matches.stream().skip(result.size()).map(Match::key).toList();
            for (var state : pool.run("a query on a view", connection -> BatchStateRead.leading(connection, keys))) {
                var match = matches.get(result.size());
                List<@Nullable Object> values = null;
                try {
                    values = request.rows().rowOf(request.key(), match.key(), entriesOf(state));
                } catch (RowFailure e) {
                    Omissions.collect(failures, match.key(), e);
                }
                result.add(new Match(match.key(), match.sortValue(), values));
            }
        }
        view.omissions().add(failures);
        return result;
    }

    private static List<Entry> entriesOf(CheckedState state) {
        try {
            return state.stored().entries();
        } catch (JournalException e) {
            throw new RowFailure(String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public long count(Request request) {
        var view = view(request.key());
        var sql = new ViewSql(view.table(), request.selection());
        return whenReady(view, request, sql.count(), sql.parameters(), row -> row.getLong(1))
                .rows()
                .getFirst();
    }

    /** Waits for a backfill, because the one after a restart usually has next to nothing to do. */
    private <T> Answer<T> whenReady(
            TrackedView view,
            Request request,
            String sql,
            List<Object> parameters,
            DatabaseConnection.RowMapper<T> mapper) {
        if (!view.isStarted()) {
            // Like an ask, a query doesn't wait until the application releases its background work.
            start(view, request.rows());
        }
        long begin = System.nanoTime();
        awaitColumns(view, request, begin);
        var answer = query(view, request, sql, parameters, mapper);
        while (!answer.isValid()) {
            do {
                pause(view, request, answer.parts(), Duration.ofNanos(System.nanoTime() - begin));
                answer = query(view, request, NO_ROWS, List.of(), mapper);
            } while (!answer.isValid());
            answer = query(view, request, sql, parameters, mapper);
        }
        return answer;
    }

    private static void awaitColumns(TrackedView view, Request request, long beginNanos) {
        while (view.table().lacksColumns()) {
            if (Thread.currentThread().isInterrupted()
                    || System.nanoTime() - beginNanos > request.maxWait().toNanos()) {
                throw notReady(
                        view, "its table lacks a column, which can't be added during a backup. The log has the cause");
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(WAIT_MILLIS));
        }
    }

    /** Returns whether waiting for a backfill can't help, because of another release that is running. */
    private static boolean needsDeployment(TrackedView view, Request request, List<ViewRegistry.Part> status) {
        var parts = view.parts();
        // The meaning of the values is judged only once their columns are complete.
        return parts.exist(status, request.selection(), ViewRegistry.Part::isReady)
                ? !parts.suffice(status, request.selection(), each -> !each.hasForeignWriter())
                : !parts.exist(status, request.selection(), each -> !each.hasForeignWriter());
    }

    /** Waits before the next look at an incomplete view, or throws if waiting is pointless or has taken too long. */
    private void pause(TrackedView view, Request request, List<ViewRegistry.Part> status, Duration waited) {
        var failure = view.failure();
        if (needsDeployment(view, request, status)) {
            throw notReady(
                    view,
                    "a running process doesn't write the view or one of the query's columns, or has another view"
                            + " version, state version or enum. Finish the deployment");
        } else if (failure != null) {
            throw notReady(view, "its backfill fails: " + failure);
        } else if (Thread.currentThread().isInterrupted()
                || (waited.compareTo(request.maxWait()) > 0 && view.hasRunFor(startupWait))) {
            throw notReady(view, "it is being backfilled. Retry later");
        }
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(WAIT_MILLIS));
    }

    private static ViewNotReadyException notReady(TrackedView view, String reason) {
        return new ViewNotReadyException("the view " + view.name() + " can't answer this query, because " + reason);
    }

    /** Runs a query, and decides whether its rows are valid. */
    private <T> Answer<T> query(
            TrackedView view,
            Request request,
            String sql,
            List<Object> parameters,
            DatabaseConnection.RowMapper<T> mapper) {
        return pool.run("a query on the view " + view.name(), connection -> {
            var query = new RowQuery<>(sql, parameters, mapper, new ArrayList<>());
            var parts = connection.queryWith(
                    List.of(query),
                    statusQuery,
                    ViewRegistry::part,
                    List.of(view.name(), view.parts().subject().sorted()));
            return new Answer<>(
                    query.rows(), parts, view.parts().suffice(parts, request.selection(), ViewRegistry.Part::isReady));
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
        views.values().forEach(each -> start(each, rows));
    }

    private void start(TrackedView view, RowSource rows) {
        view.start(rows);
        upkeep.checkNow();
    }

    @Override
    public List<Health.Reason> health() {
        return Stream.concat(catalog.health().stream(), views.values().stream().flatMap(TrackedView::health))
                .toList();
    }

    @Override
    public void close() {
        upkeep.close();
        checks.close();
    }
}
