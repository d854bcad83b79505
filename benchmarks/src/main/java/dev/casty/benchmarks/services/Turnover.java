package dev.casty.benchmarks.services;

import dev.casty.annotation.On;
import dev.casty.annotation.OnRebuild;
import dev.casty.annotation.Projection;
import java.sql.Connection;
import java.sql.SQLException;

/** A report with one upsert per event. */
@Projection(value = Turnover.NAME, of = LoggedInvoice.class)
final class Turnover {
    static final String NAME = "turnover";
    static final String TABLE = "CREATE TABLE turnover (day bigint PRIMARY KEY, cents bigint)";

    @On
    void added(LoggedInvoice.Added item, Connection connection) throws SQLException {
        try (var upsert = connection.prepareStatement(
                "INSERT INTO turnover VALUES (?, ?) ON CONFLICT (day) DO UPDATE SET cents = turnover.cents +"
                        + " excluded.cents")) {
            upsert.setLong(1, item.due() % 365);
            upsert.setLong(2, item.cents());
            upsert.executeUpdate();
        }
    }

    @OnRebuild
    void clear(Connection connection) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute("TRUNCATE turnover");
        }
    }
}
