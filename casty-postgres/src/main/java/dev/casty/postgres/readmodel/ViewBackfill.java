package dev.casty.postgres.readmodel;

import dev.casty.StateException;
import dev.casty.journal.JournalException;
import dev.casty.journal.Stored;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.postgres.database.ViewTable;
import dev.casty.postgres.readmodel.Backfill.Candidate;
import dev.casty.runtime.storage.readmodel.Omissions;
import dev.casty.runtime.storage.readmodel.RowFailure;
import dev.casty.runtime.storage.readmodel.ViewRow;
import dev.casty.runtime.storage.readmodel.ViewStore;
import dev.casty.spi.KeyType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One {@link Backfill} of a view.
 *
 * <p>A row is replaced only if it is still the version that was seen before the state was read. An actor that changes in the
 * meantime either writes its row itself, or has the same row as before.
 *
 * <p>An actor whose row can't be computed loses its row. The registry lists it as {@code !KEY} until it has one again, so
 * that every process reports it.
 */
final class ViewBackfill implements Backfill.Target<ViewBackfill.Row> {
    @SuppressWarnings("InlineFormatString") // too long to inline
    private static final String CANDIDATES = """
        SELECT a.key, a.changed_at::text, r.xmin::text
        FROM changed a LEFT JOIN LATERAL (SELECT xmin, version, changed_at FROM %s WHERE key = a.key OFFSET 0) r ON true
        WHERE (r.version, r.changed_at) IS DISTINCT FROM (%s, a.changed_at)
        """;

    @SuppressWarnings("InlineFormatString") // too long to inline
    private static final String WRITE = """
        WITH given AS MATERIALIZED (
            SELECT %s, unnest(?::text[]) AS seen, unnest(?::text[]) AS changed_at
        ), gone AS (
            DELETE FROM %s r USING given s WHERE r.key = ANY (ARRAY [s.key]) AND r.xmin::text = s.seen RETURNING r.key
        )
        %s FROM given s
        WHERE (s.seen IS NULL OR (s.key IN (SELECT key FROM gone)) IS TRUE)
            AND EXISTS (SELECT FROM {actor} a WHERE a.key = s.key OFFSET 0)
        ON CONFLICT (key) DO NOTHING
        """;

    @SuppressWarnings("InlineFormatString") // too long to inline
    private static final String OMIT = """
        WITH gone AS (DELETE FROM %s WHERE key = ? AND xmin::text = ?::text)
        INSERT INTO {view} (name, part, writers) VALUES (?, '!' || ?, '{}') ON CONFLICT DO NOTHING
        """;

    @SuppressWarnings("InlineFormatString") // too long to inline
    private static final String OMITTED = """
        WITH marked AS MATERIALIZED (
            SELECT name, part, EXISTS (SELECT FROM %s WHERE key = substr(part, 2) OFFSET 0)
                OR NOT EXISTS (SELECT FROM {actor} WHERE key = substr(part, 2) OFFSET 0) AS is_resolved
            FROM {view} WHERE name = ? AND part > '!' AND part < '#' ORDER BY part LIMIT 1000
        ), resolved AS (
            DELETE FROM {view} v USING marked m WHERE m.is_resolved AND (v.name, v.part) = (m.name, m.part)
        )
        SELECT substr(part, 2) FROM marked WHERE NOT is_resolved
        """;

    private final DatabaseConnection connection;
    private final KeyType<?> key;
    private final ViewTable table;
    private final ViewStore.RowSource source;
    private final Map<String, RowFailure> failures = new TreeMap<>();
    private final Map<String, Candidate> failed = new HashMap<>();

    record Row(Candidate actor, ViewRow row) {}

    ViewBackfill(DatabaseConnection connection, KeyType<?> key, ViewTable table, ViewStore.RowSource source) {
        this.connection = connection;
        this.key = key;
        this.table = table;
        this.source = source;
    }

    /** Returns the keys of up to 1,000 actors that were left out, and that still have no row. */
    static List<String> omitted(DatabaseConnection connection, ViewTable table) throws SQLException {
        return connection.queryStrings(
                OMITTED.formatted(table.placeholder()), table.view().name());
    }

    /**
     * Checks the actors that were left out before, and those that have changed since an SQL timestamp, if there is one.
     *
     * @return the number of rewritten rows
     * @throws StateException if this release can't compute the rows
     */
    long run(@Nullable String since, Omissions omissions) throws SQLException {
        var pass = new Backfill<>(connection, this);
        var scan = new ActorScan(connection, CANDIDATES.formatted(table.placeholder(), table.rowVersion()), pass);
        for (var each : omitted(connection, table)) {
            scan.checkOne(each);
        }
        if (since != null) {
            scan.checkClass(key, since);
        }
        // Only now is it certain that the failures are few.
        for (var each : failed.values()) {
            connection.update(
                    OMIT.formatted(table.placeholder()),
                    each.key(),
                    Objects.requireNonNullElse(each.seen(), ""),
                    table.view().name(),
                    each.key());
        }
        omissions.add(failures);
        return pass.written();
    }

    @Override
    public @Nullable Row compute(Candidate actor, Stored state) {
        if (!belongsToClass(actor)) {
            return null;
        }
        try {
            return new Row(actor, new ViewRow(table.view(), source.rowOf(key, actor.key(), state.entries())));
        } catch (RowFailure e) {
            omit(actor, e);
            return null;
        }
    }

    @Override
    public void damaged(Candidate actor, JournalException cause) {
        if (belongsToClass(actor)) {
            omit(actor, new RowFailure(String.valueOf(cause.getMessage()), cause));
        }
    }

    /** The prefix of another class may begin with this one. */
    private boolean belongsToClass(Candidate actor) {
        return key.parse(actor.key().substring(actor.key().indexOf('/') + 1)) != null;
    }

    private void omit(Candidate actor, RowFailure failure) {
        Omissions.collect(failures, actor.key(), failure);
        failed.put(actor.key(), actor);
    }

    @Override
    public long chars(Row row) {
        return row.row().bytes();
    }

    @Override
    public long write(List<Row> rows) throws SQLException {
        var parameters = parameters(rows);
        parameters.add(rows.stream().map(each -> each.actor().changedAt()).toArray(String[]::new));
        return connection.update(
                WRITE.formatted(table.arrays(), table.placeholder(), table.insert("s.changed_at::timestamptz")),
                parameters.toArray());
    }

    /** Returns the parameters of {@link ViewTable#arrays}, followed by an array of the row versions that were seen. */
    List<Object> parameters(List<Row> rows) {
        var actors = rows.stream().map(Row::actor).toList();
        var values = new ArrayList<@Nullable List<@Nullable Object>>();
        rows.forEach(each -> values.add(each.row().values()));
        var parameters = table.parameters(actors.stream().map(Candidate::key).toList(), values);
        parameters.add(actors.stream().map(Candidate::seen).toArray(String[]::new));
        return parameters;
    }

    @Override
    public @Nullable Row refused(Row row, SQLException error) {
        // The rest of the error may quote the values.
        var summary = new SQLException(SqlErrorKind.describe(error), error.getSQLState());
        omit(
                row.actor(),
                new RowFailure(
                        "the database refused the view row of " + row.actor().key() + ": " + summary.getMessage(),
                        summary));
        return null;
    }
}
