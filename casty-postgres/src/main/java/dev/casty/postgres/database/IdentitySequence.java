package dev.casty.postgres.database;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the sequence of an identity column ahead of the numbers that are in use. Logical replication and data-only copies
 * leave it behind, and new rows would then sort before older ones or collide with them.
 *
 * <p>A pooler can switch to such a copy between any two transactions. A check therefore applies to one <em>incarnation</em>
 * of the sequence, which is its file until the server restarts, and each insert depends on an SQL condition that holds only
 * for that incarnation. The condition reads no table.
 *
 * @param table the table's name without the prefix
 * @param highest an SQL expression for the highest number in use, or 0
 * @param sample the columns and values of a valid row, as in an {@code INSERT}
 */
public record IdentitySequence(String table, String column, String highest, String sample) {
    private static final Logger LOG = LoggerFactory.getLogger(IdentitySequence.class);
    private static final String UNIQUE_VIOLATION = "23505";

    /** More numbers than concurrent inserts can use up between reading the sequence and setting it. */
    private static final long HEADROOM = 1_000_000;

    /** Returns no row if the column has no sequence. */
    private static final String FIND = """
        SELECT name, has_table_privilege(?, 'SELECT'), has_sequence_privilege(name, 'SELECT'),
            has_sequence_privilege(name, 'UPDATE')
        FROM pg_get_serial_sequence(?, ?) name WHERE name IS NOT NULL
        """;

    /** The last parameter is a table that stands in for a missing sequence. */
    private static final String INCARNATION = """
        SELECT pg_postmaster_start_time(), name::regclass::oid, pg_relation_filepath(name::regclass)
        FROM coalesce(pg_get_serial_sequence(?, ?), ?) name
        """;

    private record Sequence(String name, boolean hasReadableTable, boolean isReadable, boolean isWritable) {
        static Sequence read(ResultSet row) throws SQLException {
            return new Sequence(row.getString(1), row.getBoolean(2), row.getBoolean(3), row.getBoolean(4));
        }
    }

    /** Deals with the rows that were numbered while the sequence was behind. */
    public interface Damage {
        /** Runs while no row can be inserted. {@code last} is the number that the sequence has reached. */
        void assess(long last) throws SQLException;
    }

    /**
     * Restricts the connection to the current incarnation of the sequence, and returns the condition for it. Call this
     * before {@link #reconcile}. After a move, the connection fails as if it were broken.
     */
    public String pin(DatabaseConnection connection) throws SQLException {
        var condition = incarnation(connection, connection.tables());
        connection.restrict(condition);
        return condition;
    }

    /**
     * Returns the condition for the incarnation that an application's transaction sees, or nothing if the sequence is
     * behind or the user may not find out.
     */
    public Optional<String> incarnationIfAhead(Connection transaction, Tables tables) throws SQLException {
        var queries = new PlainJdbc(transaction);
        var condition = incarnation(queries, tables);
        var sequence = find(queries, tables).filter(Sequence::isReadable);
        if (sequence.isEmpty()) {
            return Optional.empty();
        }
        var sql = "SELECT " + tables.expand(highest) + " <= (" + lastNumber(sequence.get()) + ")";
        return queries.queryOne(sql, row -> row.getBoolean(1)) ? Optional.of(condition) : Optional.empty();
    }

    private String incarnation(Queries queries, Tables tables) throws SQLException {
        return queries.queryOne(
                INCARNATION,
                row -> "pg_postmaster_start_time() = '"
                        + row.getObject(1, OffsetDateTime.class).toInstant() + "' AND pg_relation_filepath("
                        + row.getLong(2) + "::oid) = " + SqlFiles.literal(row.getString(3)),
                tables.name(table),
                column,
                tables.name("version"));
    }

    private Optional<Sequence> find(Queries queries, Tables tables) throws SQLException {
        var name = tables.name(table);
        return queries.queryFirst(FIND, Sequence::read, name, name, column).filter(Sequence::hasReadableTable);
    }

    /**
     * Advances the sequence if it is behind. Returns the problem and its remedy if it is behind and can't be advanced.
     *
     * @param mayProbe whether to use up a number if the user may not read the sequence, which inserts don't require
     * @param damage null if there is none to assess, in which case the repair doesn't wait for transactions that insert
     */
    public Optional<String> reconcile(DatabaseConnection connection, boolean mayProbe, @Nullable Damage damage)
            throws SQLException {
        var name = connection.tables().name(table);
        var sequence = find(connection, connection.tables()).orElse(null);
        if (sequence == null || !(sequence.isReadable() || mayProbe)) {
            return Optional.empty();
        }
        // In this order, because concurrent inserts raise both.
        long needed = connection.queryLong("SELECT " + highest);
        if (needed == 0
                || last(connection, sequence).orElse(needed) >= needed
                || (sequence.isReadable() && sequence.isWritable() && advance(connection, sequence, damage))) {
            return Optional.empty();
        }
        return Optional.of(
                "the sequence " + sequence.name() + " is behind the numbers in use, as after logical replication, and"
                        + " this process lacks the privileges or the lock to advance"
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
        return connection.queryLong(lastNumber(sequence));
    }

    private static String lastNumber(Sequence sequence) {
        return "SELECT last_value - (NOT is_called)::integer FROM " + sequence.name();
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

    /** Without a lock, a second process could set the sequence back after the first has begun to insert. */
    private boolean advance(DatabaseConnection connection, Sequence sequence, @Nullable Damage damage)
            throws SQLException {
        try {
            return connection.inTransaction(() -> {
                connection.execute("SET LOCAL lock_timeout = '2s'");
                if (damage == null) {
                    connection.query("SELECT pg_advisory_xact_lock(hashtext(?))", row -> true, sequence.name());
                } else {
                    connection.execute(
                            "LOCK TABLE " + connection.tables().name(table) + " IN SHARE ROW EXCLUSIVE MODE");
                }
                long needed = connection.queryLong("SELECT " + highest);
                long last = read(connection, sequence);
                if (last < needed) {
                    if (damage == null) {
                        needed += HEADROOM;
                    } else {
                        damage.assess(last);
                    }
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
