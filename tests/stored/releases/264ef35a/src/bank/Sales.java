package bank;

import dev.casty.annotation.*;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Has a named partition key, and partitions at different positions. Its table has no unique key, so that a repeated
 * event shows.
 */
@Projection(value = "sales", of = Till.class, partitions = 3, partitionBy = "customer", batchSize = 2)
public record Sales() {
    @On
    void sold(Till.Sold sale, Connection connection) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute("INSERT INTO sale VALUES (" + sale.number() + ")");
        }
    }
}
