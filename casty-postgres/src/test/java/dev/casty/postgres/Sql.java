package dev.casty.postgres;

import dev.casty.postgres.database.SqlFiles;
import dev.casty.postgres.database.Tables;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Runs an administrator's statements, each on a new connection. {@code $} stands for the schema. */
record Sql(String url, String schema) {
    private static final List<String> FILES = List.of(
            "db/casty-postgres/V0.1__casty_actors.sql",
            "db/casty-postgres/V0.2__casty_states.sql",
            "db/casty-upgrade/casty_version_3.sql",
            "db/casty-version-4/casty_version_4.sql");

    /** Uses a new schema name in the shared database. */
    Sql() {
        this(TestDatabase.url(), TestDatabase.schema());
    }

    PostgresJournal journal() {
        return PostgresJournal.at(url).schema(schema);
    }

    /** Creates tables of a version from 1 to 4, with the released file of each version. */
    void createTables(int version) {
        var files = new SqlFiles(new Tables(schema, "casty_"));
        run("CREATE SCHEMA IF NOT EXISTS $;"
                + FILES.stream().limit(version).map(files::read).collect(Collectors.joining()));
    }

    /** Leaves all entries in the table of entries, where an upgrade from version 1 or 2 finds them. */
    void moveTailsIntoRows() {
        run("""
            INSERT INTO $.casty_entry SELECT key, sequence, 0, 1, tail_snapshot IS TRUE, tail_entries, tail
            FROM $.casty_actor WHERE tail IS NOT NULL;
            UPDATE $.casty_actor SET tail = NULL, tail_entries = NULL, tail_snapshot = NULL
            """);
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
