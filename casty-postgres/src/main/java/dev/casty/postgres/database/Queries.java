package dev.casty.postgres.database;

import dev.casty.postgres.database.DatabaseConnection.RowMapper;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Runs statements on a connection of the journal or of the application. */
public interface Queries {
    /** Runs a statement and returns its rows. */
    <T> List<T> query(String sql, RowMapper<T> mapper, Object... parameters) throws SQLException;

    /** Runs a statement that returns one row. */
    default <T> T queryOne(String sql, RowMapper<T> mapper, Object... parameters) throws SQLException {
        return query(sql, mapper, parameters).getFirst();
    }

    /** Runs a statement and returns its first row, if there is one. */
    default <T> Optional<T> queryFirst(String sql, RowMapper<T> mapper, Object... parameters) throws SQLException {
        return query(sql, mapper, parameters).stream().findFirst();
    }

    /** Runs a statement that returns one column of text. */
    default List<String> queryStrings(String sql, Object... parameters) throws SQLException {
        return query(sql, row -> row.getString(1), parameters);
    }

    /** Runs a statement that returns one number. */
    default long queryLong(String sql, Object... parameters) throws SQLException {
        return queryOne(sql, row -> row.getLong(1), parameters);
    }
}
