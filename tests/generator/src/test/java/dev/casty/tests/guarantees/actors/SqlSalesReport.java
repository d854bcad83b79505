package dev.casty.tests.guarantees.actors;

import dev.casty.annotation.On;
import dev.casty.annotation.OnRebuild;
import dev.casty.annotation.Projection;
import dev.casty.stream.Logged;
import java.sql.Connection;
import java.sql.SQLException;

/** Like {@link SalesReport}, in a real table. */
@Projection(value = "shop.sql-report", of = Account.class, partitions = 2)
record SqlSalesReport() {
    @On
    void sold(Logged<Account.Sold> sold, Connection connection) throws SQLException {
        try (var insert = connection.prepareStatement("INSERT INTO sales (account, sale) VALUES (?, ?)")) {
            insert.setString(1, sold.key());
            insert.setInt(2, sold.event().sale());
            insert.executeUpdate();
        }
    }

    @OnRebuild
    void clear(Connection connection) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute("DELETE FROM sales");
        }
    }
}
