package dev.casty.postgres.readmodel;

import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.DatabaseConnection.RowMapper;
import dev.casty.postgres.database.ViewTable;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which {@linkplain ViewParts parts} of a view are complete, and likewise for the queryable states. Thread-safe.
 *
 * <p>A release without a view, or without one of its columns, changes actors and leaves their rows behind. It can't announce
 * that, so the releases that do have the part register their lease holders, and keep looking for others. A part becomes
 * stale when they see a foreign holder, or when none of them was looking. A {@link Backfill} then compares the rows of
 * the actors that have changed since.
 */
public final class ViewRegistry {
    /** The part that stands for the existence of the rows. */
    static final String ROWS = "";

    static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /** A setting for checks on a reader. A lost check is simply repeated, so it needn't wait for the disk or for a standby. */
    static final String WITHOUT_WAITING = ", set_config('synchronous_commit', 'off', true)";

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
        RETURNING part, stale_since::text, epoch, %s
        """;

    private final UUID holder;
    private final String live;
    private final String foreign;
    private final String gap;
    private final boolean isShared;

    /** The number of this process's running passes by subject, which share its claim. */
    private final Map<String, Integer> passes = new ConcurrentHashMap<>();

    /** A view, or the queryable states, with the parts that this release writes. */
    record Subject(String name, List<String> parts) {
        /** Returns the parts in the order in which all processes lock them. */
        String[] sorted() {
            return parts.stream().sorted().toArray(String[]::new);
        }
    }

    /** The work of a backfill. */
    interface Pass {
        /** Checks the actors that have changed since an SQL timestamp, which is null if no part is stale. */
        void run(@Nullable String since) throws SQLException;
    }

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
                "SELECT FROM {writer} w WHERE w.id >= 0 AND w.holder IS NOT NULL AND w.seen_at > now() - interval '%s ms'"
                        .formatted(Math.max(lease.toMillis(), MIN_LEASE.toMillis()));
        // Nothing else can write while a single process holds its lease.
        foreign = isShared ? "EXISTS (" + live + " AND w.holder <> ALL (v.writers))" : "false";
        gap = isShared ? "v.checked_at < now() - interval '%s ms'".formatted(MAX_GAP.toMillis()) : "false";
    }

    /** Announces a process that is starting. */
    public void register(DatabaseConnection connection, ViewTable table) throws SQLException {
        register(connection, new ViewParts(table).subject(), "");
    }

    /** Unless another process is running, anything may have happened since the last check. */
    void register(DatabaseConnection connection, Subject subject, String settings) throws SQLException {
        var missed = isShared ? foreign + " OR " + gap + " OR NOT EXISTS (" + live + ")" : "true";
        renew(connection, subject, missed, settings, ViewRegistry::part);
    }

    /** Renews this process's entries, and returns their condition. {@code settings} are further columns to evaluate. */
    List<Part> check(DatabaseConnection connection, Subject subject, String settings) throws SQLException {
        return renew(connection, subject, foreign + " OR " + gap, settings, ViewRegistry::part);
    }

    /** The result of a view's check. */
    record Status(List<Part> parts, boolean hasOmittedActors) {}

    /** Like {@link #check}, and also looks for the marks of a {@link ViewBackfill}, which saves an idle view a statement. */
    Status checkView(DatabaseConnection connection, Subject subject, String settings) throws SQLException {
        var marks = ", EXISTS (SELECT FROM {view} m WHERE m.name = v.name AND m.part > '!' AND m.part < '#')";
        var rows = renew(
                connection,
                subject,
                foreign + " OR " + gap,
                marks + settings,
                row -> Map.entry(part(row), row.getBoolean(5)));
        return new Status(
                rows.stream().map(Map.Entry::getKey).toList(), rows.getFirst().getValue());
    }

    private <T> List<T> renew(
            DatabaseConnection connection, Subject subject, String missed, String furtherColumns, RowMapper<T> mapper)
            throws SQLException {
        var sql = CHECK.formatted(missed, foreign + furtherColumns);
        return connection.query(sql, mapper, subject.name(), subject.sorted(), holder);
    }

    /** Returns the query for {@link #part}. It takes a subject's name and its parts, and selects the oldest first. */
    String statusQuery(String furtherColumns) {
        return "SELECT part, coalesce(stale_since, CASE WHEN " + gap + " THEN checked_at END)::text, epoch, " + foreign
                + furtherColumns + " FROM {view} v WHERE name = ? AND part = ANY (?::text[]) ORDER BY stale_since";
    }

    static Part part(ResultSet row) throws SQLException {
        return new Part(row.getString(1), row.getString(2), row.getLong(3), row.getBoolean(4));
    }

    /**
     * Runs a pass and records its success, unless another live process is backfilling the subject.
     *
     * @return whether the pass has run
     */
    boolean backfill(DatabaseConnection connection, Subject subject, Upkeep.Need need, Pass pass) throws SQLException {
        if (!claim(connection, subject)) {
            return false;
        }
        passes.merge(subject.name(), 1, Integer::sum);
        try {
            run(connection, subject, need, pass);
        } catch (SQLException e) { // the connection may be broken, so the claim stays until the retry
            passes.merge(subject.name(), -1, Integer::sum);
            throw e;
        } catch (RuntimeException e) {
            release(connection, subject);
            throw e;
        }
        release(connection, subject);
        return true;
    }

    private void run(DatabaseConnection connection, Subject subject, Upkeep.Need need, Pass pass) throws SQLException {
        var stale = connection.query(statusQuery(""), ViewRegistry::part, subject.name(), subject.sorted()).stream()
                .filter(need::covers)
                .toList();
        if (!stale.isEmpty()) {
            invalidateOtherParts(connection, subject);
        }
        pass.run(stale.isEmpty() ? null : stale.getFirst().staleSince());
        for (var each : stale) {
            complete(connection, subject, each);
        }
    }

    /** Makes this process the one that works on a subject, unless another live process is. */
    private boolean claim(DatabaseConnection connection, Subject subject) throws SQLException {
        return connection.update(
                        "UPDATE {view} v SET filler = ? WHERE name = ? AND part = '' AND (filler = ? OR NOT EXISTS ("
                                + live + " AND w.holder = v.filler))",
                        holder,
                        subject.name(),
                        holder)
                == 1;
    }

    private void release(DatabaseConnection connection, Subject subject) throws SQLException {
        if (passes.merge(subject.name(), -1, Integer::sum) == 0) {
            connection.update(
                    "UPDATE {view} SET filler = NULL WHERE name = ? AND part = '' AND filler = ?",
                    subject.name(),
                    holder);
        }
    }

    /** Called before a backfill, whose rows lack the parts of other releases however long ago their actors have changed. */
    private void invalidateOtherParts(DatabaseConnection connection, Subject subject) throws SQLException {
        connection.update(
                "UPDATE {view} SET stale_since = '-infinity', epoch = epoch + 1 WHERE name = ? AND part <> ALL"
                        + " (?::text[])",
                subject.name(),
                subject.sorted());
    }

    /** Makes a subject incomplete until the rows of all actors have been checked. */
    void invalidate(DatabaseConnection connection, Subject subject) throws SQLException {
        connection.update(
                "UPDATE {view} SET stale_since = '-infinity', epoch = epoch + 1 WHERE (name, part) IN (SELECT name,"
                        + " part FROM {view} WHERE name = ? AND part = ANY (?::text[]) ORDER BY part COLLATE \"C\" FOR"
                        + " UPDATE)",
                subject.name(),
                subject.sorted());
    }

    /** Records a finished backfill, unless the part has become stale again in the meantime. */
    private void complete(DatabaseConnection connection, Subject subject, Part part) throws SQLException {
        connection.update(
                "UPDATE {view} SET stale_since = NULL WHERE name = ? AND part = ? AND epoch = ?",
                subject.name(),
                part.name(),
                part.epoch());
    }
}
