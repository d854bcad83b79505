package dev.casty.tests.readmodels;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.EventLog;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnRebuild;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Projection;
import dev.casty.spi.GeneratedCode;
import dev.casty.spi.Projector;
import dev.casty.stream.Logged;
import dev.casty.tests.fixtures.TestSchema;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Supplier;

/** Logs receipts. Its projections need the opening of a register before the receipts of that register. */
@Actor
@Durable
@Keyed("rm.receipts")
@Emits(Receipts.Printed.class)
@EventLog
final class Receipts {
    record Printed(int register) {}

    Receipts(int number) {}

    @On
    boolean print(Printed printed, ReceiptsContext ctx) {
        ctx.emit(printed);
        return true;
    }

    /** Emits the event that a receipt depends on. */
    @Actor
    @Durable
    @Keyed("register")
    @Prefix("Register")
    @Emits(Register.Opened.class)
    @EventLog
    static final class Register {
        record Opened() {}

        Register(int number) {}

        @On
        boolean open(Opened opened, RegisterContext ctx) {
            ctx.emit(opened);
            return true;
        }
    }

    /** Loses a receipt that overtakes the opening of its register, and counts a repeated event twice. */
    abstract static class Counts {
        private final String table;

        Counts(TestSchema schema) {
            table = schema.name() + ".counted";
            schema.execute("CREATE TABLE IF NOT EXISTS " + table + " (register int, receipts int)");
        }

        @On
        void opened(Logged<Register.Opened> opened, Connection connection) throws SQLException {
            execute(connection, "INSERT INTO " + table + " VALUES (" + opened.key() + ", 0)");
        }

        @On
        void printed(Printed printed, Connection connection) throws SQLException {
            execute(
                    connection,
                    "UPDATE " + table + " SET receipts = receipts + 1 WHERE register = " + printed.register());
        }

        @OnRebuild
        void clear(Connection connection) throws SQLException {
            execute(connection, "DELETE FROM " + table);
        }
    }

    static void execute(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Projection(
            value = "receipts.keyed",
            of = {Register.class, Receipts.class},
            partitions = 4,
            partitionBy = "register",
            batchSize = 5)
    static final class ByRegister extends Counts {
        ByRegister(TestSchema schema) {
            super(schema);
        }
    }

    /** The projection as another release declares it. */
    static Projector declared(Projector keyed, String key) {
        return declared(keyed, key, keyed.partitions());
    }

    static Projector declared(Projector keyed, String key, int partitions) {
        return new Projector(
                GeneratedCode.VERSION,
                keyed.name(),
                partitions,
                keyed.emitters().toArray(String[]::new)) {
            @Override
            public List<String> handledEvents() {
                return keyed.handledEvents();
            }

            @Override
            public String partitionKey(Object event) {
                return keyed.partitionKey(event);
            }

            @Override
            public String partitionBy() {
                return key;
            }

            @Override
            public Class<?> projectionClass() {
                return keyed.projectionClass();
            }

            @Override
            public void handle(Logged<?> logged, Supplier<Connection> connection) throws Exception {
                keyed.handle(logged, connection);
            }

            @Override
            public boolean reset(Supplier<Connection> connection) throws Exception {
                return keyed.reset(connection);
            }
        };
    }
}
