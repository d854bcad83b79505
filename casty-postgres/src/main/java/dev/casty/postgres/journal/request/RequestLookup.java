package dev.casty.postgres.journal.request;

import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.Piggyback;
import dev.casty.runtime.storage.request.RequestRow;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Looks up several requests with one statement. Most have no row, and so add nothing to the result. */
public final class RequestLookup implements Piggyback {
    /** A larger reply is left out of a batch, which bounds its size. */
    private static final int MAX_REPLY_BYTES = 4 << 10;

    /** No other index could serve this condition, so the plan doesn't depend on the size of the table. */
    private static final String FIND = """
        SELECT %s, CASE WHEN octet_length(reply) <= ? THEN reply END, octet_length(reply) > ?
        FROM {request} WHERE hash = ANY (?::text[]::uuid[])
        """.formatted(RequestColumns.WITHOUT_REPLY);

    private final List<RequestKey> keys;
    private final int maxReplyBytes;
    private final Map<RequestKey, RequestRow> rows = new HashMap<>();
    private final Set<RequestKey> tooLarge = new HashSet<>();
    private boolean hasResult;

    public RequestLookup(List<RequestKey> keys) {
        this(keys, MAX_REPLY_BYTES);
    }

    private RequestLookup(List<RequestKey> keys, int maxReplyBytes) {
        this.keys = keys;
        this.maxReplyBytes = maxReplyBytes;
    }

    /** Returns the row of one request, whatever the size of its reply. */
    public static Optional<RequestRow> one(DatabaseConnection connection, RequestKey key) throws SQLException {
        var lookup = new RequestLookup(List.of(key), Integer.MAX_VALUE);
        connection.query(List.of(lookup));
        return lookup.row(key);
    }

    @Override
    public String sql() {
        return FIND;
    }

    @Override
    public List<Object> parameters() {
        var hashes = new String[keys.size()];
        Arrays.setAll(hashes, i -> keys.get(i).hash().toString());
        return List.of(maxReplyBytes, maxReplyBytes, hashes);
    }

    @Override
    public void accept(ResultSet found) throws SQLException {
        while (found.next()) {
            var key = RequestColumns.key(found);
            if (found.getBoolean(8)) {
                tooLarge.add(key);
            } else {
                rows.put(key, RequestColumns.read(found));
            }
        }
        hasResult = true;
    }

    /** Returns false if the statement hasn't run, or if the reply must be read with {@link #one}. */
    public boolean isAnswered(RequestKey key) {
        return hasResult && !tooLarge.contains(key);
    }

    /** Returns the row of one of the keys, which must be {@linkplain #isAnswered answered}. */
    public Optional<RequestRow> row(RequestKey key) {
        return Optional.ofNullable(rows.get(key));
    }
}
