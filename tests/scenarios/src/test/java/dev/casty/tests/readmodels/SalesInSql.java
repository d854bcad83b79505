package dev.casty.tests.readmodels;

import dev.casty.annotation.Ignores;
import dev.casty.annotation.On;
import dev.casty.annotation.OnRebuild;
import dev.casty.annotation.Projection;
import dev.casty.stream.Logged;
import dev.casty.tests.fixtures.TestSchema;
import java.sql.Connection;
import java.sql.SQLException;

/** Inserts into a table without a unique key, so that a repeated event shows as a second row. */
@Projection(value = "sales.sql", of = Till.class, partitions = 2)
@Ignores(Till.Closed.class)
final class SalesInSql {
    /** Runs after each insert. */
    interface Hook {
        void run(long serial, Connection connection) throws SQLException;
    }

    private final String table;
    volatile Hook hook = (serial, connection) -> {};

    SalesInSql(TestSchema schema) {
        table = schema.name() + ".sale";
        schema.execute("CREATE TABLE IF NOT EXISTS " + table + " (arrival serial, till text, serial bigint)");
    }

    @On
    void sold(Logged<Till.Sold> sold, Connection connection) throws SQLException {
        try (var insert = connection.prepareStatement("INSERT INTO " + table + " (till, serial) VALUES (?, ?)")) {
            insert.setString(1, sold.key());
            insert.setLong(2, sold.event().serial());
            insert.executeUpdate();
        }
        hook.run(sold.event().serial(), connection);
    }

    @OnRebuild
    void clear(Connection connection) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute("DELETE FROM " + table);
        }
    }
}
