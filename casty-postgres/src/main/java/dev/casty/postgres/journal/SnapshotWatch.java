package dev.casty.postgres.journal;

import dev.casty.Health;
import dev.casty.postgres.database.DatabaseConnection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Finds an old snapshot, such as that of a backup or a forgotten transaction. PostgreSQL keeps every version of a row
 * that the snapshot might see, so each change of a busy actor has to step over all earlier ones. One thread checks, and
 * any may read the result.
 */
final class SnapshotWatch {
    /** After this many changes, one of a single actor reads about ten times as many pages. */
    static final long SLOW_AFTER_TRANSACTIONS = 5_000;

    /** A vacuum holds nothing back. Every user may read these columns, unlike the start times. */
    private static final String OLDEST = """
        SELECT id::text, age(id), holder FROM (
            SELECT unnest(ARRAY [backend_xmin, backend_xid]), concat('process ', pid, ', ' || nullif(application_name, ''))
            FROM pg_stat_activity
            WHERE coalesce(datname = current_database(), true) AND pid NOT IN (SELECT pid FROM pg_stat_progress_vacuum)
            UNION ALL SELECT xmin, 'the replication slot ' || slot_name FROM pg_replication_slots
            UNION ALL SELECT transaction, 'a prepared transaction' FROM pg_prepared_xacts WHERE database = current_database()
        ) AS held (id, holder)
        WHERE id IS NOT NULL ORDER BY 2 DESC LIMIT 1
        """;

    private @Nullable Snapshot last;
    private volatile Health.@Nullable Reason warning;

    private record Snapshot(String id, long age, String holder) {}

    /** Warns of a snapshot that is old, and that was already the oldest at the previous check. */
    boolean check(DatabaseConnection connection) throws SQLException {
        var before = last;
        var oldest = connection
                .queryFirst(OLDEST, row -> new Snapshot(row.getString(1), row.getLong(2), row.getString(3)))
                .orElse(null);
        last = oldest;
        if (oldest == null
                || before == null
                || !oldest.id().equals(before.id())
                || oldest.age() < SLOW_AFTER_TRANSACTIONS) {
            warning = null;
        } else if (warning == null) {
            LoggerFactory.getLogger(SnapshotWatch.class)
                    .warn(
                            "Commits of busy actors are slowing down, because {} has held a snapshot for {}"
                                    + " transactions. End that transaction, or run it on a standby without"
                                    + " hot_standby_feedback",
                            oldest.holder(),
                            oldest.age());
            warning = Health.Reason.warning(
                    "an old snapshot in the database is slowing commits down; the log names its holder", Instant.now());
        }
        return warning != null;
    }

    Optional<Health.Reason> warning() {
        return Optional.ofNullable(warning);
    }
}
