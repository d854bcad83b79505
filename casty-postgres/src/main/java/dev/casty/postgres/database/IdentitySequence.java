package dev.casty.postgres.database;

import java.sql.SQLException;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the sequence of an identity column ahead of the numbers that are in use. Logical replication and data-only copies
 * leave it behind, and new rows would then sort before older ones or collide with them.
 *
 * @param table the table's name without the prefix
 * @param highest an SQL expression for the highest number in use, or 0
 * @param sample the columns and values of a valid row, as in an {@code INSERT}
 */
public record IdentitySequence(String table, String column, String highest, String sample) {
    private static final Logger LOG = LoggerFactory.getLogger(IdentitySequence.class);
    private static final String UNIQUE_VIOLATION = "23505";

    private static final String FIND = """
        SELECT name, has_sequence_privilege(name, 'SELECT'), has_sequence_privilege(name, 'UPDATE')
        FROM pg_get_serial_sequence(?, ?) name WHERE name IS NOT NULL AND has_table_privilege(?, 'SELECT')
        """;

    private record Sequence(String name, boolean isReadable, boolean isWritable) {}

    /** Deals with the rows that were numbered while the sequence was behind. */
    public interface Damage {
        Damage NONE = last -> {};

        /** Runs while no row can be inserted. {@code last} is the number that the sequence has reached. */
        void assess(long last) throws SQLException;
    }

    /**
     * Advances the sequence if it is behind. Returns the problem and its remedy if it is behind and can't be advanced.
     *
     * @param mayProbe whether to use up a number if the user may not read the sequence, which inserts don't require
     */
    public Optional<String> reconcile(DatabaseConnection connection, boolean mayProbe, Damage damage)
            throws SQLException {
        var name = connection.tables().name(table);
        var found = connection.query(
                FIND, row -> new Sequence(row.getString(1), row.getBoolean(2), row.getBoolean(3)), name, column, name);
        if (found.isEmpty() || !(found.getFirst().isReadable() || mayProbe)) {
            return Optional.empty();
        }
        var sequence = found.getFirst();
        // In this order, because concurrent inserts raise both.
        long needed = connection.queryLong("SELECT " + highest);
        if (needed == 0
                || last(connection, sequence).orElse(needed) >= needed
                || (sequence.isReadable() && sequence.isWritable() && advance(connection, sequence, damage))) {
            return Optional.empty();
        }
        return Optional.of(
                "the sequence " + sequence.name() + " is behind the numbers in use, as after logical replication, and"
                        + " this process lacks the privileges or the table lock to advance"
                        + " it. While nothing writes to "
                        + name
                        + ", let its owner run: " + setval(connection, sequence));
    }

    private String setval(DatabaseConnection connection, Sequence sequence) {
        return "SELECT setval('" + sequence.name().replace("'", "''") + "', "
                + connection.tables().expand(highest) + ")";
    }

    private OptionalLong last(DatabaseConnection connection, Sequence sequence) throws SQLException {
        return sequence.isReadable() ? OptionalLong.of(read(connection, sequence)) : probe(connection);
    }

    private static long read(DatabaseConnection connection, Sequence sequence) throws SQLException {
        return connection.queryLong("SELECT last_value - (NOT is_called)::integer FROM " + sequence.name());
    }

    /** Inserts a row and rolls back. The result is unknown if the user may not insert, or a trigger intervenes. */
    private OptionalLong probe(DatabaseConnection connection) throws SQLException {
        try {
            return connection.inTransaction(() -> {
                connection.execute("SAVEPOINT probe");
                var numbers = connection.query(
                        "INSERT INTO {" + table + "} " + sample + " RETURNING " + column, row -> row.getLong(1));
                connection.execute("ROLLBACK TO SAVEPOINT probe");
                return numbers.stream().mapToLong(each -> each - 1).findFirst();
            });
        } catch (SQLException e) {
            if (SqlErrorKind.of(e) == SqlErrorKind.UNAVAILABLE && !SqlErrorKind.isPermissionDenied(e)) {
                throw e;
            }
            return UNIQUE_VIOLATION.equals(e.getSQLState()) ? OptionalLong.of(0) : OptionalLong.empty();
        }
    }

    /** Without the lock, a second process could set the sequence back after the first has begun to insert. */
    private boolean advance(DatabaseConnection connection, Sequence sequence, Damage damage) throws SQLException {
        try {
            return connection.inTransaction(() -> {
                connection.execute("SET LOCAL lock_timeout = '2s'; LOCK TABLE "
                        + connection.tables().name(table) + " IN SHARE ROW EXCLUSIVE MODE");
                long needed = connection.queryLong("SELECT " + highest);
                long last = read(connection, sequence);
                if (last < needed) {
                    damage.assess(last);
                    connection.queryLong("SELECT setval(?::regclass, ?)", sequence.name(), needed);
                    LOG.warn(
                            "The sequence {} was advanced from {} to {}, because it was behind the numbers in use, as"
                                    + " after logical replication",
                            sequence.name(),
                            last,
                            needed);
                }
                return true;
            });
        } catch (SQLException e) {
            if (SqlErrorKind.isLockConflict(e) || SqlErrorKind.isPermissionDenied(e)) {
                return false;
            }
            throw e;
        }
    }
}
