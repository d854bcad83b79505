package dev.casty.postgres.journal.request;

import dev.casty.journal.WakeTime;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.runtime.storage.request.RequestRow;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/** The statements that work through many requests, in pages with a bounded number of rows and bytes. */
public final class RequestPages {
    private static final int MAX_ROWS = 1000;
    private static final int MAX_REPLY_BYTES = 4 << 20;

    private static final String IN_RANGE = page("hash", "hash > ? AND hash <= ?");

    /** Locks no rows in advance, which would double its WAL. Instead, only one transaction at a time deletes. */
    private static final String DELETE_EXPIRED = """
        WITH deleted AS (DELETE FROM {request} WHERE ctid = ANY (ARRAY (SELECT ctid FROM %s)) RETURNING 1)
        SELECT count(*), set_config('synchronous_commit', 'off', true) FROM deleted
        """.formatted(page("expires_at", """
            expires_at >= timestamptz 'epoch' + ? * interval '1 millisecond'
            AND expires_at <= least(timestamptz 'epoch' + ? * interval '1 millisecond', now())
            AND (SELECT pg_try_advisory_xact_lock(hashtext(?)))
            """));

    private static final String NEXT_EXPIRY =
            """
            SELECT coalesce((
                SELECT %s FROM {request} WHERE expires_at >= timestamptz 'epoch' + ? * interval '1 millisecond'
                ORDER BY expires_at LIMIT 1), %s), %s
            """.formatted(RequestColumns.millis("expires_at"), WakeTime.NEVER, RequestColumns.millis("now()"));

    /** Excludes {@link #DELETE_EXPIRED} and other erasures, which would lock the same rows in another order. */
    private static final String ERASE = """
        WITH page AS MATERIALIZED (SELECT hash FROM %s), erased AS (
            UPDATE {request} SET fingerprint = NULL, reply = CASE WHEN octet_length(reply) = 0 THEN reply END
            WHERE (SELECT pg_advisory_xact_lock(hashtext(?)) IS NOT NULL) AND hash = ANY (ARRAY (SELECT hash FROM page))
                AND actor = ? AND (fingerprint IS NOT NULL OR octet_length(reply) > 0)
        )
        SELECT hash FROM page ORDER BY hash DESC LIMIT 1
        """.formatted(IN_RANGE);

    private static final String READ =
            "SELECT " + RequestColumns.WITHOUT_REPLY + ", reply FROM " + IN_RANGE + " ORDER BY hash";

    private RequestPages() {}

    /** The next expiry time in the table, or {@link WakeTime#NEVER}, and the time of the database. */
    public record NextExpiry(long millis, long nowMillis) {}

    /** The part of the primary key that has yet to be processed: the hashes above {@code after}, up to {@code last}. */
    public record Range(UUID after, UUID last) {
        public static final Range ALL = new Range(new UUID(0, 0), new UUID(-1, -1));

        /** Returns the range with all rows of an actor. It may have rows of other actors too. */
        public static Range of(String storedPath) {
            var actor = RequestKey.actorOf(storedPath);
            return new Range(RequestKey.before(actor), RequestKey.last(actor));
        }
    }

    /** Returns a subquery with the first rows that match a condition. It has at least one, however large. */
    private static String page(String order, String condition) {
        return """
            (SELECT * FROM (
                SELECT *, sum(octet_length(reply))
                    OVER (ORDER BY %1$s ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS bytes_before
                FROM (SELECT ctid, * FROM {request} WHERE %2$s ORDER BY %1$s LIMIT %3$s) first_rows) sized
            WHERE coalesce(bytes_before, 0) < %4$s) page
            """.formatted(order, condition, MAX_ROWS, MAX_REPLY_BYTES);
    }

    private static String lockName(DatabaseConnection connection) {
        return "casty:" + connection.tables().name("request");
    }

    /** Returns the first expiry time from a given one on. */
    public static NextExpiry nextExpiry(DatabaseConnection connection, long fromMillis) throws SQLException {
        return connection.queryOne(
                NEXT_EXPIRY,
                row -> new NextExpiry(row.getLong(1), row.getLong(2)),
                RequestColumns.storable(fromMillis));
    }

    /**
     * Deletes a page of the rows that expire between two times, but not after the time of the database. Returns their
     * number, which is also 0 while another process is deleting. A lost deletion is simply repeated, so it doesn't wait
     * for the disk.
     */
    public static long deleteExpired(DatabaseConnection connection, long fromMillis, long upToMillis)
            throws SQLException {
        return connection.queryLong(
                DELETE_EXPIRED,
                RequestColumns.storable(fromMillis),
                RequestColumns.storable(upToMillis),
                lockName(connection));
    }

    /** Erases an actor's rows in the first page of a range. Returns the rest, or nothing if the range was empty. */
    public static Optional<Range> erase(DatabaseConnection connection, String storedPath, Range range)
            throws SQLException {
        return connection.queryFirst(
                ERASE,
                row -> new Range(row.getObject(1, UUID.class), range.last()),
                range.after(),
                range.last(),
                lockName(connection),
                RequestKey.actorOf(storedPath));
    }

    /** Deletes an actor's rows that expire after a given time, in one statement, and returns their number. */
    public static int delete(DatabaseConnection connection, String storedPath, long afterMillis) throws SQLException {
        var range = Range.of(storedPath);
        return connection.update(
                "DELETE FROM {request} WHERE hash > ? AND hash <= ? AND actor = ?"
                        + " AND expires_at > timestamptz 'epoch' + ? * interval '1 millisecond'",
                range.after(),
                range.last(),
                RequestKey.actorOf(storedPath),
                RequestColumns.storable(afterMillis));
    }

    /** Returns the actor of any row, or nothing if the table is empty. */
    public static Optional<String> anyActor(DatabaseConnection connection) throws SQLException {
        return connection.queryFirst("SELECT actor FROM {request} ORDER BY hash LIMIT 1", row -> row.getString(1));
    }

    /** Returns the first page of an actor's rows. */
    public static List<RequestRow> firstPage(DatabaseConnection connection, String storedPath) throws SQLException {
        var range = Range.of(storedPath);
        return connection.query(READ, RequestColumns::read, range.after(), range.last()).stream()
                .filter(each -> each.actor().equals(RequestKey.actorOf(storedPath)))
                .toList();
    }

    /** Visits the rows of all actors. Those of one actor are adjacent, unless the hashes of two actors collide. */
    public static void forEach(DatabaseConnection connection, Consumer<RequestRow> visitor) throws SQLException {
        forEach(connection, Range.ALL, visitor);
    }

    /** Visits the rows of one actor. */
    public static void forEach(DatabaseConnection connection, String storedPath, Consumer<RequestRow> visitor)
            throws SQLException {
        var actor = RequestKey.actorOf(storedPath);
        forEach(connection, Range.of(storedPath), row -> {
            if (row.actor().equals(actor)) {
                visitor.accept(row);
            }
        });
    }

    private static void forEach(DatabaseConnection connection, Range range, Consumer<RequestRow> visitor)
            throws SQLException {
        for (var after = range.after(); ; ) {
            var rows = connection.query(
                    READ,
                    row -> Map.entry(row.getObject(1, UUID.class), RequestColumns.read(row)),
                    after,
                    range.last());
            if (rows.isEmpty()) {
                return;
            }
            rows.forEach(each -> visitor.accept(each.getValue()));
            after = rows.getLast().getKey();
        }
    }
}
