package dev.casty.postgres.journal.batch;

import dev.casty.postgres.database.ViewTable;
import dev.casty.postgres.journal.request.RequestColumns;
import dev.casty.runtime.storage.readmodel.LogRecord;
import dev.casty.runtime.storage.request.RequestRow;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a batch that writes queryable states, view rows, logged events and requests. It has only the statements
 * that its runs need, as common table expressions that depend on {@code batch}.
 */
public final class SideRows {
    /** The identity column is assigned in the order of the arrays. */
    private static final String EVENTS = """
        , logged AS (
            INSERT INTO {event} (emitted_at, hash, emitter, emitter_type, position, type, signature, payload)
            SELECT timestamptz 'epoch' + unnest(?::bigint[]) * interval '1 millisecond', unnest(?::integer[]),
                unnest(?::text[]), unnest(?::text[]), unnest(?::text[]), unnest(?::text[]), unnest(?::text[]),
                unnest(?::bytea[])
            FROM batch
        )
        """;

    private static final String REQUESTS = ", answered AS (" + RequestColumns.INSERT + "FROM batch)";

    /** Lists the actors without a row in the registry, as a backfill does. */
    @SuppressWarnings("InlineFormatString") // too long to inline
    private static final String OMISSIONS = """
        , out_%s AS (
            INSERT INTO {view} (name, part, writers) SELECT ?, '!' || unnest(?::text[]), '{}' FROM batch
            ON CONFLICT DO NOTHING RETURNING 1
        )
        """;

    private final List<Object> parameters = new ArrayList<>();
    private String sql;
    private boolean hasRequests;

    /** {@code views} has the tables of this program's views, in a fixed order. */
    public SideRows(List<EntryRun> runs, StateRows states, Collection<ViewTable> views) {
        sql = states.sql();
        states.addParameters(runs, parameters);
        if (runs.stream().anyMatch(each -> each.attachments().hasRows())) {
            views.forEach(each -> addRows(each, runs));
            addEvents(runs.stream()
                    .flatMap(each -> each.attachments().events().stream())
                    .toList());
            addRequests(runs);
        }
    }

    private void addRequests(List<EntryRun> runs) {
        var requests = new ArrayList<RequestRow>(runs.size());
        runs.forEach(each -> requests.addAll(each.requests()));
        if (!requests.isEmpty()) {
            hasRequests = true;
            sql += REQUESTS;
            parameters.addAll(RequestColumns.parameters(requests));
        }
    }

    public boolean hasRequests() {
        return hasRequests;
    }

    /** An update would keep the columns that only other releases know, so a row whose values must go is deleted first. */
    private void addRows(ViewTable table, List<EntryRun> runs) {
        var keys = new ArrayList<String>();
        var rows = new ArrayList<@Nullable List<@Nullable Object>>();
        var cleared = new ArrayList<String>();
        var omitted = new ArrayList<String>();
        boolean lacksColumns = table.lacksColumns();
        for (var run : runs) {
            var row = run.attachments().row();
            if (row != null && row.view().name().equals(table.view().name())) {
                if (row.isOmitted()) {
                    omitted.add(run.key());
                } else {
                    keys.add(run.key());
                    rows.add(row.values());
                }
                if (lacksColumns || row.values() == null || run.attachments().erases()) {
                    cleared.add(run.key());
                }
            }
        }
        if (!omitted.isEmpty()) {
            sql += OMISSIONS.formatted(table.table());
            parameters.add(table.view().name());
            parameters.add(omitted.toArray(String[]::new));
        }
        if (!cleared.isEmpty()) {
            // A backfill also locks the registry's entry before the row.
            var afterOmissions = omitted.isEmpty() ? "" : " AND (SELECT count(*) FROM out_" + table.table() + ") >= 0";
            sql += ", old_%1$s AS (DELETE FROM %2$s USING batch WHERE key = ANY (?::text[])%3$s RETURNING 1)"
                    .formatted(table.table(), table.placeholder(), afterOmissions);
            parameters.add(cleared.toArray(String[]::new));
        }
        if (!keys.isEmpty()) {
            sql += table.upsert(lacksColumns, !cleared.isEmpty());
            parameters.addAll(table.parameters(keys, rows));
        }
    }

    private void addEvents(List<LogRecord> events) {
        if (!events.isEmpty()) {
            sql += EVENTS;
            parameters.add(events.stream()
                    .mapToLong(each -> EntryRun.storable(each.timeMillis()))
                    .toArray());
            parameters.add(events.stream().mapToInt(LogRecord::hash).toArray());
            Stream.<Function<LogRecord, String>>of(
                            LogRecord::emitter,
                            LogRecord::emitterType,
                            LogRecord::position,
                            LogRecord::type,
                            LogRecord::signature)
                    .forEach(
                            column -> parameters.add(events.stream().map(column).toArray(String[]::new)));
            parameters.add(events.stream().map(LogRecord::payload).toArray(byte[][]::new));
        }
    }

    String sql() {
        return sql;
    }

    List<Object> parameters() {
        return parameters;
    }
}
