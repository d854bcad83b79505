package shop;

import dev.casty.annotation.*;
import dev.casty.stream.Logged;
import dev.casty.tests.stored.reader.Sql;
import java.sql.Connection;
import java.sql.SQLException;

/** A projection of two classes, which is stored halfway through a rebuild. */
@Projection(
        value = "audit",
        of = {Till.class, Door.class})
@Ignores(Till.Closed.class)
public record Audit(World world) {
    @On
    void sold(Logged<Till.Sold> sale, Connection connection) throws SQLException {
        Sql.update(
                connection,
                "INSERT INTO report VALUES (DEFAULT, 'audit', ?, ?)",
                sale.emitter(),
                sale.event().number());
    }

    @On
    void passed(Door.Passed event, Connection connection) throws SQLException {
        Sql.update(connection, "INSERT INTO report VALUES (DEFAULT, 'audit', 'door', ?)", event.number());
    }

    @OnRebuild
    void clear(Connection connection) throws SQLException {
        world.facts.put("rebuilt", "");
        Sql.update(connection, "DELETE FROM report WHERE projection = 'audit'");
    }
}
