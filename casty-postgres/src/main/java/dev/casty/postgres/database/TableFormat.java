package dev.casty.postgres.database;

import java.sql.SQLException;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The way in which the tables store entries, which can change while a journal is open.
 *
 * <p>Each format renames a column that every statement for reading or writing entries uses. A statement for the wrong
 * format therefore fails without effect, and no transaction has to check the format.
 */
public enum TableFormat {
    /** Versions 1 and 2, which earlier releases can use too. All entries are in the table of entries. */
    ENTRY_ROWS("pieces", Schema.ACTORS),

    /** Version 3. The newest entries of an actor are in its own row. */
    TAILS("piece_count", Schema.TAILS),

    /** Version 4. Like {@link #TAILS}, and the ids of {@code once} requests are in a table. */
    REQUESTS("piece_total", Schema.REQUESTS);

    private static final String UNDEFINED_COLUMN = "42703";
    private static final String COLUMNS = "SELECT attname FROM pg_attribute WHERE attrelid = to_regclass(?)";

    private final String piecesColumn;
    private final int version;

    /** Work whose statements depend on the format. */
    public interface Work<T> {
        T run(TableFormat format) throws SQLException;
    }

    TableFormat(String piecesColumn, int version) {
        this.piecesColumn = piecesColumn;
        this.version = version;
    }

    /**
     * Returns the format to which a user wants to upgrade.
     *
     * @throws IllegalArgumentException if no upgrade leads to this version
     */
    public static TableFormat ofUpgrade(int version) {
        return switch (version) {
            case Schema.TAILS -> TAILS;
            case Schema.REQUESTS -> REQUESTS;
            default -> throw new IllegalArgumentException("the table version must be 3 or 4, but was " + version);
        };
    }

    /** Computes a statement once for each format. */
    public static Function<TableFormat, String> cache(Function<TableFormat, String> statement) {
        var statements = Stream.of(values()).collect(Collectors.toUnmodifiableMap(each -> each, statement));
        return format -> Objects.requireNonNull(statements.get(format), "statement");
    }

    /** Returns the first table version with this format. */
    public int version() {
        return version;
    }

    public boolean hasTails() {
        return version >= Schema.TAILS;
    }

    public boolean hasRequests() {
        return version >= Schema.REQUESTS;
    }

    /** Returns the name of the column with the number of rows that a payload takes. */
    public String piecesColumn() {
        return piecesColumn;
    }

    /** Returns the format that the tables have now. */
    static TableFormat read(DatabaseConnection connection) throws SQLException {
        var columns = connection.queryStrings(COLUMNS, connection.tables().name("entry"));
        return Stream.of(values())
                .filter(each -> columns.contains(each.piecesColumn))
                .findFirst()
                .orElse(ENTRY_ROWS);
    }

    /** Returns whether the tables have a table of requests. Unless the connection has seen it already, it looks again. */
    public static boolean hasRequestTable(DatabaseConnection connection) throws SQLException {
        if (!connection.format().hasRequests()) {
            connection.use(read(connection));
        }
        return connection.format().hasRequests();
    }

    /** Runs work in the format that the connection has last seen, and once more if that turns out to be outdated. */
    public static <T> T run(DatabaseConnection connection, Work<T> work) throws SQLException {
        var known = connection.format();
        try {
            return work.run(known);
        } catch (SQLException e) {
            if (!UNDEFINED_COLUMN.equals(e.getSQLState()) || connection.isInTransaction()) {
                throw e;
            }
            connection.use(read(connection));
            if (connection.format() == known) {
                throw e;
            }
            return work.run(connection.format());
        }
    }
}
