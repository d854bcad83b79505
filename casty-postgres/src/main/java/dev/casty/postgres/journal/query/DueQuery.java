package dev.casty.postgres.journal.query;

import dev.casty.journal.Due;
import dev.casty.journal.WakeTime;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.journal.batch.EntryRun;
import java.sql.SQLException;

/** Finds the due actors and postpones their wake time. It updates rows, so it runs on the writer's connection. */
public final class DueQuery extends Query<Due> {
    private static final String TIME = "timestamptz 'epoch' + ? * interval '1 millisecond'";
    private static final String POSTPONE = "UPDATE {actor} SET wake_at = " + TIME + " WHERE key = ANY (?)";

    private final RangeFilter ranges;
    private final long nowMillis;
    private final long againMillis;
    private final int max;

    public DueQuery(RangeFilter ranges, long nowMillis, long againMillis, int max, Context context) {
        super(context);
        this.ranges = ranges;
        this.nowMillis = EntryRun.storable(nowMillis);
        this.againMillis = EntryRun.storable(againMillis);
        this.max = max;
    }

    @Override
    public Due execute(DatabaseConnection connection) throws SQLException {
        var keys = connection.query(
                "SELECT key FROM {actor} WHERE " + ranges.condition() + " AND wake_at <= " + TIME
                        + " ORDER BY wake_at LIMIT ?",
                row -> row.getString(1),
                ranges.parametersBefore(nowMillis, max));
        if (!keys.isEmpty()) {
            connection.update(POSTPONE, againMillis, keys.toArray(String[]::new));
        }
        var next = connection.query(
                "SELECT (extract(epoch FROM wake_at) * 1000)::bigint FROM {actor} WHERE " + ranges.condition()
                        + " AND wake_at IS NOT NULL ORDER BY wake_at LIMIT 1",
                row -> row.getLong(1),
                ranges.parametersBefore());
        return new Due(keys, next.isEmpty() ? WakeTime.NEVER : next.getFirst());
    }
}
