package dev.casty.postgres.journal.request;

import dev.casty.journal.WakeTime;
import dev.casty.postgres.database.Tables;
import dev.casty.runtime.storage.request.RequestRow;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLException;

/** Converts between rows of the table of requests and {@link RequestRow}. */
public final class RequestColumns {
    /** Inserts the rows of {@link #parameters}. A {@code FROM} clause may follow. */
    public static final String INSERT = """
        INSERT INTO {request} (hash, expires_at, actor, id, message, fingerprint, reply)
        SELECT unnest(?::text[])::uuid, timestamptz 'epoch' + unnest(?::bigint[]) * interval '1 millisecond',
            unnest(?::text[]), unnest(?::text[]), unnest(?::text[]), unnest(?::bytea[]), unnest(?::bytea[])
        """;

    /** The first columns of a result that {@link #read} can convert. The reply must follow. */
    static final String WITHOUT_REPLY = "hash, " + millis("expires_at") + ", actor, id, message, fingerprint";

    /** The start of the year 9999, which stands for never. */
    private static final long LATEST_MILLIS = 253_370_764_800_000L;

    private static final String UNIQUE_VIOLATION = "23505";

    private RequestColumns() {}

    /** Returns an expression that converts a timestamp to epoch milliseconds. */
    static String millis(String timestamp) {
        return "(extract(epoch FROM " + timestamp + ") * 1000)::bigint";
    }

    /** Returns the nearest time that the table can store. */
    static long storable(long millis) {
        return Math.clamp(millis, 0, LATEST_MILLIS);
    }

    /** Returns the parameters of {@link #INSERT}. */
    public static List<Object> parameters(List<RequestRow> rows) {
        int size = rows.size();
        var hashes = new String[size];
        var expiries = new long[size];
        var actors = new String[size];
        var ids = new String[size];
        var messages = new String[size];
        var fingerprints = new byte[size] @Nullable [];
        var replies = new byte[size] @Nullable [];
        for (int i = 0; i < size; i++) {
            var row = rows.get(i);
            var key = RequestKey.of(row.actor(), row.id());
            hashes[i] = key.hash().toString();
            expiries[i] = storable(row.expiresMillis());
            actors[i] = key.actor();
            ids[i] = key.id();
            messages[i] = row.message();
            fingerprints[i] = row.fingerprint();
            replies[i] = row.reply();
        }
        return List.of(hashes, expiries, actors, ids, messages, fingerprints, replies);
    }

    /** Returns whether a statement has failed because a request has a row already. */
    public static boolean isDuplicate(SQLException error, Tables tables) {
        var details = error instanceof PSQLException known ? known.getServerErrorMessage() : null;
        return UNIQUE_VIOLATION.equals(error.getSQLState())
                && details != null
                && (tables.prefix() + "request").equals(details.getTable());
    }

    /** Returns a row with another path of its actor. */
    public static RequestRow withActor(RequestRow row, String actor) {
        return new RequestRow(actor, row.id(), row.message(), row.fingerprint(), row.reply(), row.expiresMillis());
    }

    static RequestKey key(ResultSet row) throws SQLException {
        return new RequestKey(row.getString(3), row.getString(4), row.getObject(1, UUID.class));
    }

    /** Converts the current row. Its actor is spelled as in {@link RequestKey#actor}. */
    static RequestRow read(ResultSet row) throws SQLException {
        long expiresMillis = row.getLong(2);
        return new RequestRow(
                row.getString(3),
                RequestKey.unescape(row.getString(4)),
                row.getString(5),
                row.getBytes(6),
                row.getBytes(7),
                expiresMillis >= LATEST_MILLIS ? WakeTime.NEVER : expiresMillis);
    }
}
