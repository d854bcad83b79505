package dev.casty.postgres.readmodel;

import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.ViewTable;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which parts of a view are complete: its rows, each column, and each version. Thread-safe.
 *
 * <p>A release without a view, or without one of its columns, changes actors and leaves their rows behind. It can't announce
 * that, so the releases that do have the part register their lease holders, and keep looking for others. A part becomes
 * stale when they see a foreign holder, or when none of them was looking. A {@link ViewBackfill} then compares the rows of
 * the actors that have changed since.
 */
public final class ViewRegistry {
    /** The part that stands for the existence of the rows. */
    static final String ROWS = "";

    static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /** No node can join, change an actor and leave within this time. */
    private static final Duration MAX_GAP = Duration.ofSeconds(3);

    private static final Duration MIN_LEASE = Duration.ofSeconds(10);

    @SuppressWarnings("InlineFormatString") // too long to inline
    private static final String CHECK = """
        INSERT INTO {view} AS v (name, part, writers) SELECT ?, unnest(?::text[]), ARRAY [?::uuid]
        ON CONFLICT (name, part) DO UPDATE SET
            writers = CASE WHEN excluded.writers <@ v.writers THEN v.writers
                ELSE excluded.writers || CASE WHEN cardinality(v.writers) < 100 THEN v.writers
                    ELSE ARRAY (SELECT holder FROM {writer} WHERE holder = ANY (v.writers)) END END,
            (stale_since, epoch) = (
                SELECT CASE WHEN missed THEN least(v.stale_since, v.checked_at - interval '5 s') ELSE v.stale_since END,
                    v.epoch + missed::integer
                FROM (SELECT %s AS missed) m),
            checked_at = now()
        """;

    private final UUID holder;
    private final String live;
    private final String foreign;
    private final String gap;
    private final boolean isShared;

    /**
     * The condition of a part.
     *
     * @param staleSince an SQL timestamp, or null if the part is complete
     * @param hasForeignWriter whether a running process doesn't write the part
     */
    record Part(String name, @Nullable String staleSince, long epoch, boolean hasForeignWriter) {
        boolean isReady() {
            return staleSince == null && !hasForeignWriter;
        }

        boolean needsBackfill() {
            return staleSince != null && !hasForeignWriter;
        }
    }

    public ViewRegistry(UUID holder, boolean isShared, Duration lease) {
        this.holder = holder;
        this.isShared = isShared;
        live =
                "SELECT FROM {writer} w WHERE w.id >= 0 AND w.holder IS NOT NULL AND w.seen_at > now() - interval '%d ms'"
                        .formatted(Math.max(lease.toMillis(), MIN_LEASE.toMillis()));
        // Nothing else can write while a single process holds its lease.
        foreign = isShared ? "EXISTS (" + live + " AND w.holder <> ALL (v.writers))" : "false";
        gap = isShared ? "v.checked_at < now() - interval '%d ms'".formatted(MAX_GAP.toMillis()) : "false";
    }

    static String[] parts(ViewTable table) {
        return Stream.concat(
                        Stream.of(ROWS, "#" + table.view().fingerprint()),
                        table.columns().stream().map(ViewTable.Column::name))
                .sorted()
                .toArray(String[]::new);
    }

    /** Announces a process that is starting. Unless another is running, anything may have happened since the last check. */
    public void register(DatabaseConnection connection, ViewTable table) throws SQLException {
        check(connection, table, isShared ? foreign + " OR " + gap + " OR NOT EXISTS (" + live + ")" : "true");
    }

    void check(DatabaseConnection connection, ViewTable table) throws SQLException {
        check(connection, table, foreign + " OR " + gap);
    }

    private void check(DatabaseConnection connection, ViewTable table, String missed) throws SQLException {
        connection.update(CHECK.formatted(missed), table.view().name(), parts(table), holder);
    }

    /** Returns the query for {@link #part}. It takes the view's name and its {@link #parts}, and selects the oldest first. */
    String statusQuery(String furtherColumns) {
        return "SELECT part, coalesce(stale_since, CASE WHEN " + gap + " THEN checked_at END)::text, epoch, " + foreign
                + furtherColumns + " FROM {view} v WHERE name = ? AND part = ANY (?::text[]) ORDER BY stale_since";
    }

    static Part part(ResultSet row) throws SQLException {
        return new Part(row.getString(1), row.getString(2), row.getLong(3), row.getBoolean(4));
    }

    List<Part> status(DatabaseConnection connection, ViewTable table) throws SQLException {
        return connection.query(
                statusQuery(""), ViewRegistry::part, table.view().name(), parts(table));
    }

    /** Makes this process the one that backfills a view, unless another live process is. */
    boolean claim(DatabaseConnection connection, ViewTable table) throws SQLException {
        return connection.update(
                        "UPDATE {view} v SET filler = ? WHERE name = ? AND part = '' AND (filler = ? OR NOT EXISTS ("
                                + live + " AND w.holder = v.filler))",
                        holder,
                        table.view().name(),
                        holder)
                == 1;
    }

    void release(DatabaseConnection connection, ViewTable table) throws SQLException {
        connection.update(
                "UPDATE {view} SET filler = NULL WHERE name = ? AND part = '' AND filler = ?",
                table.view().name(),
                holder);
    }

    /** Called before a backfill, whose rows lack the parts of other releases however long ago their actors have changed. */
    void invalidateOtherParts(DatabaseConnection connection, ViewTable table) throws SQLException {
        connection.update(
                "UPDATE {view} SET stale_since = '-infinity', epoch = epoch + 1 WHERE name = ? AND part <> ALL"
                        + " (?::text[])",
                table.view().name(),
                parts(table));
    }

    /** Records a finished backfill, unless the part has become stale again in the meantime. */
    void complete(DatabaseConnection connection, ViewTable table, Part part) throws SQLException {
        connection.update(
                "UPDATE {view} SET stale_since = NULL WHERE name = ? AND part = ? AND epoch = ?",
                table.view().name(),
                part.name(),
                part.epoch());
    }
}
