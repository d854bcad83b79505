package dev.casty.postgres.journal;

import dev.casty.journal.JournalException;
import dev.casty.journal.Stored;
import dev.casty.postgres.database.Connector;
import dev.casty.postgres.database.Database;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.postgres.database.TableVersion;
import dev.casty.postgres.journal.query.BatchStateRead;
import dev.casty.postgres.journal.query.CheckedState;
import dev.casty.postgres.journal.request.RequestPages;
import dev.casty.postgres.readmodel.EmitterHistory;
import dev.casty.runtime.storage.readmodel.LogRecord;
import dev.casty.runtime.storage.request.RequestRow;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the states in a PostgreSQL journal in one transaction, so that the journal tool sees a consistent view. Not
 * thread-safe.
 */
public final class TableSnapshot implements AutoCloseable {
    private static final int PAGE = 256;

    private static final String NEXT_KEYS =
            "SELECT key FROM {actor} WHERE deleted_at IS NULL AND key > ? ORDER BY key LIMIT " + PAGE;
    private static final String DELETED = "SELECT key, sequence FROM {actor} WHERE deleted_at IS NOT NULL";
    private static final String ORPHANED_KEYS = """
        SELECT DISTINCT key FROM {entry} e
        WHERE NOT EXISTS (SELECT FROM {actor} a WHERE a.key = e.key AND a.deleted_at IS NULL)
        """;

    private final DatabaseConnection connection;
    private final boolean ownsConnection;

    private TableSnapshot(DatabaseConnection connection, boolean ownsConnection) {
        this.connection = connection;
        this.ownsConnection = ownsConnection;
    }

    static TableSnapshot open(Database database, String location) {
        try {
            return database.connect(Purposes.SNAPSHOT, Connector.Step.NONE)
                    .setUp(connection -> begin(connection, location));
        } catch (SQLException e) {
            throw new JournalException("the tables " + location + " can't be read: " + SqlErrorKind.describe(e), e);
        }
    }

    static boolean exist(Database database, String location) {
        try (var connection = database.connect(Purposes.SNAPSHOT, Connector.Step.NONE)) {
            return TableVersion.read(connection) > 0;
        } catch (SQLException e) {
            throw new JournalException("the tables " + location + " can't be read: " + SqlErrorKind.describe(e), e);
        }
    }

    private static TableSnapshot begin(DatabaseConnection connection, String location) throws SQLException {
        if (TableVersion.read(connection) == 0) {
            throw new JournalException("there are no tables " + location
                    + ". A journal creates them when it is first opened. If they have other names, add schema= or"
                    + " prefix= to the URL");
        }
        connection.beginUnlimited("ISOLATION LEVEL REPEATABLE READ, READ ONLY");
        return new TableSnapshot(connection, true);
    }

    /** Reads within an open transaction, including its uncommitted rows. */
    static TableSnapshot within(DatabaseConnection connection) {
        return new TableSnapshot(connection, false);
    }

    /**
     * Visits all states in key order.
     *
     * @throws JournalException if one is damaged
     */
    public void forEach(BiConsumer<String, Stored> state) {
        orphanedKeys().forEach(this::read); // throws, because the pages below would leave these states out
        for (var keys = keysAfter(""); !keys.isEmpty(); keys = keysAfter(keys.getLast())) {
            var unread = keys;
            while (!unread.isEmpty()) {
                var states = readLeading(unread);
                for (int i = 0; i < states.size(); i++) {
                    state.accept(unread.get(i), states.get(i).stored());
                }
                unread = unread.subList(states.size(), unread.size());
            }
        }
    }

    /** Returns the first matching key, or null if there is none. */
    public @Nullable String find(Predicate<String> filter) {
        for (var keys = keysAfter(""); !keys.isEmpty(); keys = keysAfter(keys.getLast())) {
            for (var each : keys) {
                if (filter.test(each)) {
                    return each;
                }
            }
        }
        return null;
    }

    /** Returns the next page of keys that have a state, which is empty after the last key. */
    public List<String> keysAfter(String last) {
        return query(() -> connection.queryStrings(NEXT_KEYS, last));
    }

    /**
     * Returns the state of a key.
     *
     * @throws JournalException if it is damaged
     */
    public Stored read(String key) {
        return inspect(key).stored();
    }

    /** Returns the state of a key, even if rows are missing. */
    public CheckedState inspect(String key) {
        return query(() -> BatchStateRead.one(connection, key));
    }

    /** Returns the states of the first keys, in their order: as many as fit into a batch, but at least one. */
    public List<CheckedState> readLeading(List<String> keys) {
        return query(() -> BatchStateRead.leading(connection, keys));
    }

    /** Returns the path of any actor that has a row in the table of requests, or null. */
    public @Nullable String findActorWithRequests() {
        return query(() -> RequestPages.anyActor(connection)).orElse(null);
    }

    /** Visits all rows of requests, mostly actor by actor. Their paths lack the scope of a cluster. */
    public void forEachRequest(Consumer<RequestRow> visitor) {
        visitRequests(() -> RequestPages.forEach(connection, visitor));
    }

    /** Visits the rows of one actor's requests, in any order. */
    public void forEachRequest(String key, Consumer<RequestRow> visitor) {
        visitRequests(() -> RequestPages.forEach(connection, key, visitor));
    }

    public boolean hasLoggedEvents() {
        return query(() -> connection.hasTable("event")
                && connection.queryLong("SELECT count(*) FROM (SELECT FROM {event} LIMIT 1) e") > 0);
    }

    /** Returns the number of outbox messages that have not been passed to their receivers. */
    public long outboxMessages() {
        return query(() -> connection.hasTable("outbox")
                ? connection.queryLong(
                        "SELECT count(*) FROM " + connection.tables().name("outbox"))
                : 0);
    }

    /** Returns an actor's logged events with a lower id, newest first, or the newest ones if the id is 0. */
    public List<LogRecord> eventsBefore(String key, long id, int limit) {
        return query(() -> connection.hasTable("event")
                ? EmitterHistory.read(connection, LogRecord.emitterOf(key), id, true, limit)
                : List.of());
    }

    /** Returns the recently deleted keys with their last sequence numbers. */
    public Map<String, Long> deleted() {
        var deleted = new TreeMap<String, Long>();
        query(() -> connection.query(DELETED, row -> Map.entry(row.getString(1), row.getLong(2))))
                .forEach(each -> deleted.put(each.getKey(), each.getValue()));
        return deleted;
    }

    /** Returns the keys that have entries, although their row in the table of actors is missing or marks a deletion. */
    public List<String> orphanedKeys() {
        return query(() -> connection.queryStrings(ORPHANED_KEYS));
    }

    private interface Visit {
        void run() throws SQLException;
    }

    private void visitRequests(Visit visit) {

        query(() -> {
            visit.run();
            return true;
        });
    }

    private static <T> T query(DatabaseConnection.Work<T> query) {
        try {
            return query.run();
        } catch (SQLException e) {
            throw new JournalException("the tables can't be read: " + SqlErrorKind.describe(e), e);
        }
    }

    @Override
    public void close() {
        if (ownsConnection) {
            connection.close();
        }
    }
}
