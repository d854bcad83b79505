package dev.casty.postgres.journal.lease;

import dev.casty.journal.JournalException;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.runtime.durable.spec.Release;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Keeps another application out of tables that admit several processes. Each process lists its {@link Release} in the row
 * of the writer table that has its negated id. The check precedes the lease, because a writer that lacks the views makes
 * them incomplete, however briefly it runs.
 */
public final class Applications {
    private static final String RUNNING = """
        SELECT w.name, c.name FROM {writer} w JOIN {writer} c ON c.id = -w.id
        WHERE w.id >= ? AND w.holder IS NOT NULL AND w.seen_at > now() - ? * interval '1 ms' AND c.name <> ''
        """;

    private static final String REMOVE_ORPHANS = """
        DELETE FROM {writer} c WHERE id BETWEEN ? AND ? AND NOT EXISTS (SELECT FROM {writer} WHERE id = -c.id)
        """;

    private record Writer(String name, List<String> classes) {}

    private Applications() {}

    /**
     * Compares a starting process with those that have sent a heartbeat within a lease.
     *
     * @throws JournalException if one of them has none of these classes
     */
    public static void requireSame(DatabaseConnection connection, List<String> classes, Duration lease)
            throws SQLException {
        var running = connection.query(
                RUNNING,
                row -> new Writer(row.getString(1), row.getString(2).lines().toList()),
                WriterLease.MIN_NODE_ID,
                lease.toMillis());
        for (var other : running) {
            if (!classes.isEmpty() && Collections.disjoint(classes, other.classes())) {
                throw new JournalException("the journal " + connection.tables().describe() + " belongs to another"
                        + " application: " + other.name() + " has the actors " + namesIn(other.classes())
                        + ", and this process"
                        + " has " + namesIn(classes) + ". Give each application its own schema or prefix");
            }
        }
    }

    /** Lists the classes of the process whose row has this id. */
    static void record(DatabaseConnection connection, long id, List<String> classes) throws SQLException {
        connection.update(REMOVE_ORPHANS, 1 - Instances.MAX_ID, -WriterLease.MIN_NODE_ID);
        connection.update(
                "INSERT INTO {writer} (id, name) VALUES (?, ?) ON CONFLICT DO NOTHING",
                -id,
                String.join("\n", classes));
    }

    static Release releaseOf(DatabaseConnection connection, long id) throws SQLException {
        var names = connection.queryStrings("SELECT name FROM {writer} WHERE id = ?", -id);
        return Release.parse(names.stream().flatMap(String::lines).toList());
    }

    static void remove(DatabaseConnection connection, long id) throws SQLException {
        connection.update("DELETE FROM {writer} WHERE id = ?", -id);
    }

    private static List<String> namesIn(List<String> lines) {
        return lines.stream().filter(Release.parse(lines)::has).toList();
    }
}
