package dev.casty.postgres.journal.query;

import dev.casty.journal.Due;
import dev.casty.journal.WakeTime;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.journal.batch.EntryRun;
import dev.casty.runtime.durable.inspection.StoredState;
import dev.casty.runtime.storage.tenure.OtherInstances;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the due actors and postpones their wake time. It updates rows, so it runs on the writer's connection.
 *
 * <p>The rows are read in the order of their wake times. The database can't tell the range of a row that has none
 * stored, so a page may include actors of other nodes, which are skipped.
 */
public final class DueQuery extends Query<Due> {
    private static final String TIME = "timestamptz 'epoch' + ? * interval '1 millisecond'";
    private static final String POSTPONE = "UPDATE {actor} SET wake_at = " + TIME + " WHERE key = ANY (?)";

    /** The factor by which a page grows while it is filled with the due actors of other nodes. */
    private static final int GROWTH = 4;

    private static final int MAX_ROWS = 16_384;

    /** The pause after more than {@link #MAX_ROWS} due actors of other nodes, in which those nodes catch up. */
    private static final long BACKLOG_PAUSE_MILLIS = 100;

    private final HeldWakeTimes held;
    private final RangeFilter ranges;
    private final long nowMillis;
    private final long againMillis;
    private final int max;

    private record Row(String key, boolean hasRange, long wakeMillis) {}

    public DueQuery(
            HeldWakeTimes held, RangeFilter ranges, long nowMillis, long againMillis, int max, Context context) {
        super(context);
        this.held = held;
        this.ranges = ranges;
        this.nowMillis = EntryRun.storable(nowMillis);
        this.againMillis = EntryRun.storable(againMillis);
        this.max = max;
    }

    @Override
    public Due execute(DatabaseConnection connection) throws SQLException {
        return execute(connection, null);
    }

    /** Leaves out the actors that other instances are in charge of, and summons those. */
    public Due execute(DatabaseConnection connection, @Nullable OtherInstances others) throws SQLException {
        long heldMillis = held.release(connection, ranges, nowMillis);
        var due = find(connection, max + 1L);
        if (others != null) {
            due = ownPart(due, connection, others);
        }
        long nextMillis = Math.min(due.nextMillis(), heldMillis);
        if (due.keys().isEmpty()) {
            return new Due(due.keys(), nextMillis);
        }
        connection.update(POSTPONE, againMillis, due.keys().toArray(String[]::new));
        return new Due(due.keys(), Math.min(nextMillis, againMillis));
    }

    private Due ownPart(Due all, DatabaseConnection connection, OtherInstances others) throws SQLException {
        var own = new ArrayList<String>();
        for (var key : all.keys()) {
            if (!others.summonFor(
                    others.areSplit()
                            ? StoredState.typeOf(
                                    key,
                                    BatchStateRead.one(connection, key)
                                            .remains()
                                            .entries())
                            : "")) {
                own.add(key);
            }
        }
        return new Due(own, own.size() == all.keys().size() ? all.nextMillis() : nowMillis + BACKLOG_PAUSE_MILLIS);
    }

    private Due find(DatabaseConnection connection, long limit) throws SQLException {
        List<Row> rows = connection.query(
                "SELECT key, range IS NOT NULL, (extract(epoch FROM wake_at) * 1000)::bigint FROM {actor} WHERE "
                        + ranges.conditionOrNoRange() + " AND " + HeldWakeTimes.IS_NOT_HELD
                        + " ORDER BY wake_at LIMIT ?",
                row -> new Row(row.getString(1), row.getBoolean(2), row.getLong(3)),
                ranges.parametersBefore(limit));
        var keys = new ArrayList<String>();
        for (var row : rows) {
            if (row.hasRange() || ranges.includesWithoutRange(row.key())) {
                if (row.wakeMillis() > nowMillis || keys.size() == max) {
                    return new Due(keys, row.wakeMillis());
                }
                keys.add(row.key());
            }
        }
        if (rows.size() < limit) {
            return new Due(keys, WakeTime.NEVER);
        }
        long lastMillis = rows.getLast().wakeMillis();
        if (lastMillis > nowMillis || !keys.isEmpty()) {
            return new Due(keys, lastMillis);
        }
        return limit < MAX_ROWS ? find(connection, limit * GROWTH) : new Due(keys, nowMillis + BACKLOG_PAUSE_MILLIS);
    }
}
