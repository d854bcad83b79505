package dev.casty.postgres.journal.query;

import dev.casty.journal.KeyPage;
import dev.casty.postgres.database.DatabaseConnection;
import java.sql.SQLException;

/** Lists one page of the keys that have a state and a prefix, with a range scan of the primary key. */
public final class KeyPageQuery extends Query<KeyPage> {

    /** In the collation "C", the keys with a prefix are adjacent, so the first other key ends the listing. */
    private static final String PAGE =
            "SELECT key FROM {actor} WHERE key >= ? AND key > ?" + " AND deleted_at IS NULL ORDER BY key LIMIT ";

    private final String prefix;
    private final String cursor;
    private final int limit;

    public KeyPageQuery(String prefix, String cursor, int limit, Context context) {
        super(context);
        this.prefix = prefix;
        this.cursor = cursor;
        this.limit = limit;
    }

    @Override
    public KeyPage execute(DatabaseConnection connection) throws SQLException {
        var keys = connection.query(PAGE + limit, row -> row.getString(1), prefix, cursor);
        return KeyPage.ofSorted(
                keys.stream().takeWhile(key -> key.startsWith(prefix)).toList(), limit);
    }
}
