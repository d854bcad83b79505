package dev.casty.tests.stored.reader;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** An application's own use of its database. */
public record Sql(String url) {
    /** Runs a statement, and returns the first column of each row. */
    public List<String> run(String text) throws SQLException {
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            var all = new ArrayList<String>();
            if (statement.execute(text)) {
                for (var rows = statement.getResultSet(); rows.next(); ) {
                    all.add(rows.getString(1));
                }
            }
            return all;
        }
    }

    public static void update(Connection connection, String text, Object... values) throws SQLException {
        try (var statement = connection.prepareStatement(text)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            statement.executeUpdate();
        }
    }
}
