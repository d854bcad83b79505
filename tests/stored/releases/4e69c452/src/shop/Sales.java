package shop;

import dev.casty.annotation.*;
import dev.casty.stream.Logged;
import dev.casty.tests.stored.reader.Sql;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * A projection whose stored partitions are at different positions: one has failed at the number 100, and the others
 * were stopped later.
 */
@Projection(value = "sales", of = Till.class, partitions = 3)
@Ignores(Till.Closed.class)
public record Sales(World world) {
    @On
    void sold(Logged<Till.Sold> sale, Connection connection) throws SQLException {
        Sql.update(
                connection,
                "INSERT INTO report VALUES (DEFAULT, 'sales', ?, ?, ?)",
                sale.emitter(),
                sale.event().number(),
                sale.event().email() == null ? "erased" : "kept");
        if (sale.event().number() == 100) {
            world.facts.put("same-sale", sale.position().text() + " " + sale.time());
        }
    }

    @OnRebuild
    void clear(Connection connection) throws SQLException {
        Sql.update(connection, "DELETE FROM report WHERE projection = 'sales'");
    }
}
