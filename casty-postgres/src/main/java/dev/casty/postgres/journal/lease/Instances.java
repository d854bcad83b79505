package dev.casty.postgres.journal.lease;

import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.runtime.storage.tenure.Tenure;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;

/**
 * The rows of the writer table with which the processes of a {@link Handover} announce themselves. Their ids are above
 * those of cluster nodes, and {@code session} is 1 while a process asks for the lease. Further lines of {@code name} list its {@linkplain Tenure#busy busy} actors. A process without the setting sees
 * them as competing writers.
 */
final class Instances {
    static final long MIN_ID = 1L << 30;
    static final long MAX_ID = 2 * MIN_ID;

    /** The condition for row 0 if its holder doesn't take part. */
    static final String OTHER_HOLDER =
            "id = 0 AND holder NOT IN (SELECT holder FROM {writer} WHERE holder IS NOT NULL AND id >= " + MIN_ID + ")";

    /** A request is repeated several times within this period, so one of a paused process soon stops counting. */
    static final Duration REQUEST_VALIDITY = Duration.ofSeconds(1);

    private static final String ADD = "INSERT INTO {writer} (id, holder, name, seen_at) VALUES (?, ?, ?, now())";

    private static final String HEARTBEAT = """
        UPDATE {writer} SET name = ?, session = ?, batch = batch + 1, seen_at = now(), backend = nullif(?, 0),
            backend_start = (SELECT backend_start FROM pg_stat_get_activity(pg_backend_pid()))
        WHERE id = ? AND holder = ?
        """;

    /** Uses the rows of {@link Applications}, in which 0 means that no other process has taken the lease. */
    private static final String RECORD_TAKEOVER = """
        UPDATE {writer} SET batch = CASE WHEN id = ? THEN 0 ELSE ? END WHERE id BETWEEN ? AND ? AND (id = ? OR batch = 0)
        """;

    private static final String OTHERS = """
        SELECT w.id, w.name, w.seen_at > now() - ? * interval '1 ms', w.session = 1, coalesce(c.session, 0)
            FROM {writer} w LEFT JOIN {writer} c ON c.id = -w.id
            WHERE w.id >= ? AND w.holder <> ? AND w.seen_at > now() - ? * interval '1 ms' AND (%s) ORDER BY w.id
        """.formatted(CompetingWriters.MAY_BE_CONNECTED);

    private final long id = ThreadLocalRandom.current().nextLong(MIN_ID, MAX_ID);
    private final WriterLease lease;

    private long joinedMicros;
    private long rank;

    /**
     * A connected process that has sent a heartbeat within the last lease.
     *
     * @param isResponsive whether it has sent one within the {@link #REQUEST_VALIDITY}
     * @param rank see {@link Duties.Member}
     */
    record Instance(long id, String name, boolean isResponsive, boolean isAsking, long rank, Set<Integer> busy) {}

    Instances(WriterLease lease) {
        this.lease = lease;
    }

    void join(DatabaseConnection connection, List<String> classes) throws SQLException {
        connection.update(ADD, id, lease.holder(), lease.name());
        Applications.record(connection, id, classes);
        heartbeat(connection, false, Set.of());
        joinedMicros = connection.queryLong("SELECT (extract(epoch FROM now()) * 1000000)::bigint");
    }

    long id() {
        return id;
    }

    long rank() {
        return rank;
    }

    /** Ranks this process by the time at which it joined. */
    void announceBackgroundWork(DatabaseConnection connection) throws SQLException {
        setRank(connection, joinedMicros);
    }

    /** Ranks this process below all others that do background work. */
    void resign(DatabaseConnection connection) throws SQLException {
        setRank(connection, Math.min(rank, 1));
    }

    /** The rank is in this process's row of {@link Applications}. */
    private void setRank(DatabaseConnection connection, long next) throws SQLException {
        if (next != rank) {
            connection.update("UPDATE {writer} SET session = ? WHERE id = ?", next, -id);
            rank = next;
        }
    }

    /**
     * Shows that this process is alive, whether it asks for the lease, and which of its actors are still in a turn.
     *
     * @throws LeaseLostException if its row is gone
     */
    void heartbeat(DatabaseConnection connection, boolean isAsking, Set<Integer> busy) throws SQLException {
        var name = busy.stream().map(each -> "\n" + each).collect(Collectors.joining("", lease.name(), ""));
        if (connection.update(
                        HEARTBEAT, name, isAsking ? 1 : 0, connection.backend().pid(), id, lease.holder())
                == 0) {
            throw new LeaseLostException("the journal " + connection.tables().describe() + " no longer lists this"
                    + " process, because it was restored or another process has taken over. Restart this process");
        }
    }

    /** Orders the instances in a ring that begins after this one, so that each gets its turn. */
    long distanceTo(Instance other) {
        return Math.floorMod(other.id() - id, MIN_ID);
    }

    List<Instance> others(DatabaseConnection connection) throws SQLException {
        return connection.query(
                OTHERS,
                row -> new Instance(
                        row.getLong(1),
                        row.getString(2).lines().findFirst().orElse(""),
                        row.getBoolean(3),
                        row.getBoolean(3) && row.getBoolean(4),
                        row.getLong(5),
                        row.getString(2).lines().skip(1).map(Integer::valueOf).collect(Collectors.toSet())),
                REQUEST_VALIDITY.toMillis(),
                MIN_ID,
                lease.holder(),
                lease.duration().toMillis());
    }

    /**
     * Called by the process that takes the lease. A holder that was evicted may have a batch in doubt, and the counter
     * will soon include those of others, so each instance gets the value that it had when its own last tenure was over.
     */
    void recordTakeover(DatabaseConnection connection, long batches) throws SQLException {
        connection.update(RECORD_TAKEOVER, -id, batches + 1, 1 - MAX_ID, -MIN_ID, -id);
    }

    /** Returns the batch counter at the first takeover since this process last took the lease, if there was one. */
    OptionalLong batchesAtTakeover(DatabaseConnection connection) throws SQLException {
        return connection
                .query("SELECT batch - 1 FROM {writer} WHERE id = ? AND batch > 0", row -> row.getLong(1), -id)
                .stream()
                .mapToLong(Long::longValue)
                .findFirst();
    }

    void leave(DatabaseConnection connection) throws SQLException {
        connection.update("DELETE FROM {writer} WHERE id = ?", id);
        Applications.remove(connection, id);
    }
}
