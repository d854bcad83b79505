package dev.casty.postgres.journal.query;

import dev.casty.postgres.database.DatabaseConnection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Lists the keys that have a state. */
public final class KeysQuery extends Query<List<String>> {
    private static final int PAGE = 10_000;
    private static final String KEYS = "SELECT key FROM {actor} WHERE deleted_at IS NULL AND ";

    private final RangeFilter ranges;

    public KeysQuery(RangeFilter ranges, Context context) {
        super(context);
        this.ranges = ranges;
    }

    @Override
    public List<String> execute(DatabaseConnection connection) throws SQLException {
        if (ranges != RangeFilter.ALL) {
            return connection.query(KEYS + ranges.condition(), row -> row.getString(1), ranges.parametersBefore());
        }
        // In pages, because a single statement over a large table would exceed the timeout.
        var keys = new ArrayList<String>();
        List<String> page;
        do {
            page = connection.query(
                    KEYS + (keys.isEmpty() ? "key >= ?" : "key > ?") + " ORDER BY key LIMIT " + PAGE,
                    row -> row.getString(1),
                    keys.isEmpty() ? "" : keys.getLast());
            keys.addAll(page);
        } while (page.size() == PAGE);
        return keys;
    }
}
