package dev.casty.postgres.database;

import dev.casty.postgres.database.DatabaseConnection.RowMapper;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Runs statements directly on a JDBC connection, without the settings and guards of a {@link DatabaseConnection}. */
public record PlainJdbc(Connection connection) implements Queries {
    /** Runs a prepared statement, and returns its rows if it has a result. */
    @Override
    public <T> List<T> query(String sql, RowMapper<T> mapper, Object... parameters) throws SQLException {
        try (var statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            return statement.execute() ? DatabaseConnection.rows(statement, mapper) : List.of();
        }
    }

    /** Runs a query that returns one row, without preparing it. */
    <T> T queryUnprepared(String sql, RowMapper<T> mapper) throws SQLException {
        try (var statement = connection.createStatement();
                var row = statement.executeQuery(sql)) {
            row.next();
            return mapper.map(row);
        }
    }
}
