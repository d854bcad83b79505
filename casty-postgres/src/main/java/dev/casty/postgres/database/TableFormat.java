package dev.casty.postgres.database;

import java.sql.SQLException;

/**
 * The way in which the tables store entries, which can change while a journal is open.
 *
 * <p>Version 3 renames a column that every statement for reading or writing entries uses. A statement for the wrong
 * format therefore fails without effect, and no transaction has to check the format.
 */
public enum TableFormat {
    /** Versions 1 and 2, which earlier releases can use too. All entries are in the table of entries. */
    ENTRY_ROWS("pieces"),

    /** Version 3. The newest entries of an actor are in its own row. */
    TAILS("piece_count");

    private static final String UNDEFINED_COLUMN = "42703";
    private static final String COUNT_COLUMNS =
            "SELECT count(*) FROM pg_attribute WHERE attrelid = to_regclass(?) AND attname = ?::name";

    private final String piecesColumn;

    /** Work whose statements depend on the format. */
    public interface Work<T> {
        T run(TableFormat format) throws SQLException;
    }

    TableFormat(String piecesColumn) {
        this.piecesColumn = piecesColumn;
    }

    /** Returns the name of the column with the number of rows that a payload takes. */
    public String piecesColumn() {
        return piecesColumn;
    }

    /** Returns the format that the tables have now. */
    static TableFormat read(DatabaseConnection connection) throws SQLException {
        long found = connection.queryLong(COUNT_COLUMNS, connection.tables().name("entry"), TAILS.piecesColumn);
        return found > 0 ? TAILS : ENTRY_ROWS;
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
