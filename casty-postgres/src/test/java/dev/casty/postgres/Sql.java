package dev.casty.postgres;

import dev.casty.postgres.database.Schema;
import dev.casty.postgres.database.TableFormat;
import dev.casty.postgres.database.Tables;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Runs an administrator's statements, each on a new connection. {@code $} stands for the schema. */
record Sql(String url, String schema) {
    /** Uses a new schema name in the shared database. */
    Sql() {
        this(TestDatabase.url(), TestDatabase.schema());
    }

    PostgresJournal journal() {
        return PostgresJournal.at(url).schema(schema);
    }

    /** Creates the tables as earlier releases do, in version 1 or 2. */
    void createTables(int version) {
        var files = new Schema(new Tables(schema, "casty_"));
        run("CREATE SCHEMA IF NOT EXISTS $;" + files.read("db/casty-postgres/V0.1__casty_actors.sql")
                + files.steps(Schema.ACTORS, version));
    }

    /** Returns the journal, whose tables will have the given format. */
    PostgresJournal journal(TableFormat format) {
        if (!format.hasRequests()) {
            createTables(2);
        }
        if (format == TableFormat.TAILS) {
            run(journal().upgradeScript());
        }
        return journal();
    }

    /** Returns the first column of the result, if there is one. */
    List<String> run(String sql) {
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            var values = new ArrayList<String>();
            if (statement.execute(inSchema(sql))) {
                for (var rows = statement.getResultSet(); rows.next(); ) {
                    values.add(rows.getString(1));
                }
            }
            return values;
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    private String inSchema(String sql) {
        return sql.replaceAll("\\$(?!\\d)", schema);
    }

    String value(String sql) {
        return run(sql).getFirst();
    }

    /** Runs a statement in a transaction that stays open until the connection is closed. */
    Connection hold(String sql) throws SQLException {
        var connection = DriverManager.getConnection(url);
        connection.setAutoCommit(false);
        try (var statement = connection.createStatement()) {
            statement.execute(inSchema(sql));
        }
        return connection;
    }

    /** Runs a PL/pgSQL statement for each row that is written to the table. */
    void trigger(String table, String body) {
        run("""
            CREATE FUNCTION $.on_write() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN %s; RETURN NEW; END';
            CREATE TRIGGER on_write BEFORE INSERT OR UPDATE ON $.%s FOR EACH ROW EXECUTE FUNCTION $.on_write()
            """.formatted(body.replace("'", "''"), table));
    }
}
