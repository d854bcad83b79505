package dev.casty.postgres.journal.query;

import dev.casty.journal.WakeTime;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.journal.batch.EntryRun;
import dev.casty.runtime.storage.readmodel.WakeHolds;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Keeps the wake times of running senders in memory, because they move with every delivery, and a change to an indexed
 * column rules out a heap-only tuple update. For the writer thread, except where noted.
 *
 * <p>The row of such an actor has the constant {@code wake_at = 'epoch'}, which {@link DueQuery} skips. It is
 * <i>released</i>, and so becomes an ordinary due row, when its time has come, and when this process polls its range
 * for the first time after taking it over. The memory needed is limited by the number of actors that are written
 * within a minute, the longest time for which a hold is extended.
 */
public final class HeldWakeTimes implements WakeHolds {
    /** The condition for the rows that have an ordinary wake time. */
    static final String IS_NOT_HELD = "wake_at > timestamptz 'epoch'";

    private static final String IS_HELD = "wake_at = timestamptz 'epoch'";
    /** The latest changes become due first, because an older one probably lacks only its bookkeeping. */
    private static final String RELEASE = "UPDATE {actor} SET wake_at = wake_at + interval '1 millisecond'"
            + " + greatest(now() - changed_at, interval '0') / 1000 WHERE key = ANY (?) AND ";
    /** Holds end up to this much too early, which limits how often all of them are visited. */
    private static final long SLACK_MILLIS = 1_000;

    private static final int MAX_KEYS_PER_UPDATE = 10_000;

    private final Map<String, Hold> holds = new ConcurrentHashMap<>();
    /** The ranges in which every held row is in {@link #holds}. */
    private final Set<Integer> known = new HashSet<>();

    private final Queue<Integer> takenOver = new ConcurrentLinkedQueue<>();
    /** No hold ends before this time. */
    private long earliestMillis = WakeTime.NEVER;

    private record Hold(int range, long untilMillis) {}

    /** Notes that another process may have written to a range, and no longer can. Any thread. */
    public void takenOver(int range) {
        takenOver.add(range);
    }

    /** Like {@link #takenOver} for every range, but only for the writer thread. */
    public void allTakenOver() {
        known.clear();
        holds.clear(); // the other process may have added deliveries to these rows
    }

    /** Adds the holds of runs before they are written, because a write may succeed without a response. */
    public void beforeWrite(List<EntryRun> runs) {
        for (var run : runs) {
            long untilMillis = run.lastHoldMillis();
            if (untilMillis != 0) {
                holds.put(run.key(), new Hold(run.range(), untilMillis));
                earliestMillis = Math.min(earliestMillis, untilMillis);
            }
        }
    }

    /** If this races with the release of the row, the actor is merely woken in vain. */
    @Override
    public boolean extend(String key, long untilMillis) {
        var extended = holds.computeIfPresent(
                key, (_, hold) -> new Hold(hold.range(), Math.max(hold.untilMillis(), untilMillis)));
        return extended != null;
    }

    /** Removes the holds that have been overwritten. */
    public void afterWrite(List<EntryRun> runs) {
        for (var run : runs) {
            if (run.isAccepted() && run.wakeHeldUntilMillis() == 0) {
                holds.remove(run.key());
            }
        }
    }

    /** Releases the rows that are due, and returns when that is needed next. Repeats its work if it has failed. */
    long release(DatabaseConnection connection, RangeFilter polled, long nowMillis) throws SQLException {
        for (var range = takenOver.poll(); range != null; range = takenOver.poll()) {
            known.remove(range);
        }
        if (earliestMillis <= nowMillis) {
            releaseExpired(connection, polled, nowMillis + SLACK_MILLIS);
        }
        if (!known.containsAll(polled.ids())) {
            releaseInherited(connection, polled.without(known));
        }
        return earliestMillis;
    }

    /** The row of a range that isn't polled may have a new owner, so it is left to the next poll of that range. */
    private void releaseExpired(DatabaseConnection connection, RangeFilter polled, long limitMillis)
            throws SQLException {
        var keys = new ArrayList<String>();
        holds.forEach((key, hold) -> {
            if (hold.untilMillis() > limitMillis) {
                return;
            } else if (polled.includes(hold.range())) {
                keys.add(key);
            } else {
                known.remove(hold.range());
            }
        });
        update(connection, keys);
        holds.values().removeIf(each -> each.untilMillis() <= limitMillis);
        earliestMillis =
                holds.values().stream().mapToLong(Hold::untilMillis).min().orElse(WakeTime.NEVER);
    }

    private void releaseInherited(DatabaseConnection connection, RangeFilter ranges) throws SQLException {
        record Row(String key, boolean hasRange) {}
        var rows = connection.query(
                "SELECT key, range IS NOT NULL FROM {actor} WHERE " + ranges.conditionOrNoRange() + " AND " + IS_HELD,
                row -> new Row(row.getString(1), row.getBoolean(2)),
                ranges.parametersBefore());
        update(
                connection,
                rows.stream()
                        .filter(each -> each.hasRange() || ranges.includesWithoutRange(each.key()))
                        .map(Row::key)
                        .filter(key -> !holds.containsKey(key))
                        .toList());
        known.addAll(ranges.ids());
    }

    /** The condition is not indexable, so that the plan looks up each key. */
    private static void update(DatabaseConnection connection, List<String> keys) throws SQLException {
        for (int from = 0; from < keys.size(); from += MAX_KEYS_PER_UPDATE) {
            var some = keys.subList(from, Math.min(keys.size(), from + MAX_KEYS_PER_UPDATE));
            connection.update(RELEASE + "(" + IS_HELD + ") IS TRUE", (Object) some.toArray(String[]::new));
        }
    }
}
