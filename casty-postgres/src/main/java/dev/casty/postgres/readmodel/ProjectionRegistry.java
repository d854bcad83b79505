package dev.casty.postgres.readmodel;

import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.runtime.storage.readmodel.LogStore.Progress;
import dev.casty.runtime.storage.readmodel.ProjectionChecks;
import dev.casty.runtime.storage.readmodel.Suspension;
import dev.casty.spi.Projector;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Adds, lists and removes projections.
 *
 * <p>Each projection that was ever started has a row {@code (projection) NAME CLASS} in the retention table, which outlives its
 * position. {@code is_purged} means that it was removed on purpose. Unlike a new table, these rows need no DDL
 * privileges.
 */
record ProjectionRegistry(DatabaseConnection connection) {
    private static final String STARTED = """
        SELECT split_part(emitter_type, ' ', 2) COLLATE "C" AS name, split_part(emitter_type, ' ', 3) AS class,
            is_purged AS is_removed
        FROM {retention} WHERE starts_with(emitter_type, '(projection) ')
        """;

    private static final String OF_NAME = "starts_with(emitter_type, '(projection) ' || ? || ' ')";

    /** A projection that lacks some or all of its positions is listed too. */
    private static final String PROGRESS = """
        WITH started AS (%s)
        SELECT n.name, p.position, (SELECT coalesce(max(id), 0) FROM {event}), p.target,
            (SELECT (extract(epoch FROM emitted_at) * 1000)::bigint FROM {event} WHERE id > p.position ORDER BY id LIMIT 1),
            p.error, (SELECT coalesce(min(class), '') FROM started s WHERE s.name = n.name), p.is_complete,
            ARRAY (SELECT DISTINCT unnest(emitters) FROM {projection} WHERE name = n.name), %s, %s
        FROM (SELECT name FROM {projection} UNION SELECT name FROM started WHERE NOT is_removed) n, LATERAL (
            SELECT coalesce(min(position), 0) AS position, max(target) AS target, coalesce(min(error), '') AS error,
                count(*) = max(partitions) AS is_complete
            FROM {projection} WHERE name = n.name
        ) p
        ORDER BY n.name
        """.formatted(STARTED, HandledEvents.IGNORED, HandledEvents.MISSED);

    private static final String ADD_EMITTERS = """
        UPDATE {projection} SET emitters = ARRAY (SELECT DISTINCT unnest(emitters || ?::text[]))
        WHERE name = ? AND NOT emitters @> ?::text[]
        """;

    /**
     * A projection whose name and class have both changed can't be told from a new one, except by its emitters.
     * The parameters are the names to leave out unless they were removed, and the emitters.
     */
    private static final String LOOKALIKES = """
        SELECT DISTINCT name FROM (
            SELECT name, emitters FROM {projection} WHERE position > 0 AND name <> ALL (?::text[])
            UNION ALL SELECT split_part(emitter_type, ' ', 2), array_agg(split_part(emitter_type, ' ', 3)) FROM {retention}
            WHERE starts_with(emitter_type, '(removed) ') GROUP BY 1
        ) known
        WHERE emitters @> ?::text[] ORDER BY 1
        """;

    private record Position(List<String> emitters, int partitions) {}

    List<Progress> progress() throws SQLException {
        return connection.query(
                PROGRESS,
                row -> new Progress(
                        row.getString(1),
                        row.getLong(2),
                        row.getLong(3),
                        row.getLong(4),
                        row.getLong(5),
                        row.getString(6),
                        row.getString(7),
                        row.getBoolean(8) ? Suspension.among(strings(row, 9)).orElse(null) : Suspension.EARLIER_OUTPUT,
                        strings(row, 10),
                        strings(row, 11)));
    }

    static List<String> strings(ResultSet row, int column) throws SQLException {
        return List.of((String[]) row.getArray(column).getArray());
    }

    /** Adds a projection or its new emitters. Must run in a transaction. */
    void register(Projector projection, Consumer<String> warnings) throws SQLException {
        var name = projection.name();
        var emitters = projection.emitters().toArray(String[]::new);
        var purged = connection.queryStrings(PostgresEventLog.LOCK_AND_FIND_PURGED, (Object) emitters);
        var stored = connection.query(
                "SELECT emitters, partitions FROM {projection} WHERE name = ? ORDER BY partition",
                row -> new Position(strings(row, 1), row.getInt(2)),
                name);
        ProjectionChecks.warnOfMissed(
                projection, stored.isEmpty() ? null : stored.getFirst().emitters(), purged, warnings);
        if (stored.isEmpty()) {
            add(projection, !purged.isEmpty(), warnings);
        } else {
            addEmitters(name, emitters);
            if (stored.size() < stored.getFirst().partitions()) {
                suspend(name, Suspension.EARLIER_OUTPUT);
            }
        }
        connection.update(HandledEvents.ADD, name, HandledEvents.of(projection));
        recordStart(projection);
    }

    private void add(Projector projection, boolean isPurged, Consumer<String> warnings) throws SQLException {
        var classes = new HashMap<String, String>();
        connection
                .query(STARTED, row -> Map.entry(row.getString(1), row.getString(2)))
                .forEach(each -> classes.put(each.getKey(), each.getValue()));
        boolean hasHistory = isPurged || connection.queryLong("SELECT coalesce(max(id), 0) FROM {event}") > 0;
        boolean isForgotten =
                !classes.containsKey(projection.name()) && new ProjectionMarkers(connection).exists(projection.name());
        boolean mayHaveOutput = (isForgotten && hasHistory)
                || ProjectionChecks.mayHaveOutput(projection, classes, progress(), hasHistory);
        var emitters = projection.emitters().toArray(String[]::new);
        var inThisRelease = classes.entrySet().stream()
                .filter(each -> hasClass(projection, each.getValue()))
                .map(Map.Entry::getKey)
                .toArray(String[]::new);
        var lookalikes = connection.queryStrings(LOOKALIKES, inThisRelease, emitters);
        connection.update(
                ProjectionCursor.CREATE + " DO NOTHING",
                projection.name(),
                projection.partitions(),
                emitters,
                projection.partitions());
        if (mayHaveOutput) {
            suspend(projection.name(), Suspension.EARLIER_OUTPUT);
        } else if (isForgotten) { // with an empty log, this can't be told from a test that has reset all tables
            warnings.accept("The projection " + projection.name() + " has run before Casty's tables were restored or"
                    + " emptied. Rebuild it if its own tables still have that output");
        } else if (!lookalikes.isEmpty()) {
            warnings.accept("The new projection " + projection.name()
                    + " starts with the oldest event. If it takes over the tables of one of " + lookalikes
                    + ", rebuild the new one, and remove the old one if it still exists");
        }
    }

    /**
     * Looks on a projection's class path, because another projection may start later or run in another process. A native
     * image has no class files, which at worst causes a needless warning about a lookalike.
     */
    private static boolean hasClass(Projector projection, String className) {
        return projection.projectionClass().getResource("/" + className.replace('.', '/') + ".class") != null;
    }

    /** Stops a projection in all processes until it is rebuilt. */
    void suspend(String name, Suspension reason) throws SQLException {
        addEmitters(name, reason.marker());
    }

    private void addEmitters(String name, String... emitters) throws SQLException {
        connection.update(ADD_EMITTERS, emitters, name, emitters);
    }

    private void recordStart(Projector projection) throws SQLException {
        var key = "(projection) " + projection.name() + " "
                + projection.projectionClass().getName();
        connection.update(
                "DELETE FROM {retention} WHERE " + OF_NAME + " AND (emitter_type <> ? OR is_purged)",
                projection.name(),
                key);
        connection.update("INSERT INTO {retention} (emitter_type) VALUES (?) ON CONFLICT DO NOTHING", key);
    }

    /** Returns false if there is no such projection. Must run in a transaction. */
    boolean remove(String name) throws SQLException {
        var emitters = connection.queryStrings(
                "SELECT DISTINCT unnest(emitters) FROM {projection} WHERE name = ? AND position > 0", name);
        boolean hadPosition = connection.update("DELETE FROM {projection} WHERE name = ?", name) > 0;
        if (hadPosition) {
            connection.update(HandledEvents.CLEAR, name);
            connection.update(HandledEvents.ADD_REMOVED, name, emitters.toArray(String[]::new));
        }
        boolean wasKnown =
                connection.update("UPDATE {retention} SET is_purged = true WHERE NOT is_purged AND " + OF_NAME, name)
                        > 0;
        if (hadPosition && !wasKnown) { // its start was never recorded, so its class is unknown
            connection.update(
                    "INSERT INTO {retention} (emitter_type, is_purged) VALUES (?, true) ON CONFLICT DO NOTHING",
                    "(projection) " + name + " ");
        }
        return hadPosition || wasKnown;
    }
}
