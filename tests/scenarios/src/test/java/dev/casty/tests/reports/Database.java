package dev.casty.tests.reports;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;

import dev.casty.tests.reports.application.JdbcReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The database of one run, and what an administrator does to it. Thread-safe. */
final class Database implements AutoCloseable {
    static final String SCHEMA = "shop";

    private static final List<String> OLD_FORMAT = List.of("V0.1__casty_actors.sql", "V0.2__casty_states.sql");

    private final Server server;
    private final String name;

    /** Converts the current row of a result. */
    interface RowReader<T extends @Nullable Object> {
        T read(ResultSet row) throws SQLException;
    }

    Database(Server server, String name) {
        this.server = server;
        this.name = name;
    }

    /** Creates the application's own tables. */
    void prepare(Setup setup) {
        execute("CREATE SCHEMA shop; CREATE TABLE shop.cutover (id text PRIMARY KEY); " + JdbcReport.TABLE);
        if (setup.tables() == Setup.Tables.OLD_FORMAT) {
            OLD_FORMAT.forEach(each -> execute("SET search_path = shop; " + resource("db/casty-postgres/" + each)));
        }
    }

    private static String resource(String path) {
        try (var in = requireNonNull(Database.class.getClassLoader().getResourceAsStream(path), path)) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String url(boolean isPooled) {
        return server.url(name, isPooled);
    }

    /** Returns the address in the form that PostgreSQL's own programs take. */
    private String address() {
        return url(false).substring("jdbc:".length());
    }

    void execute(String sql) {
        strings(sql);
    }

    List<@Nullable String> strings(String sql) {
        return this.<@Nullable String>query(sql, row -> row.getString(1));
    }

    <T extends @Nullable Object> List<T> query(String sql, RowReader<T> reader) {
        try (var connection = DriverManager.getConnection(url(false));
                var statement = connection.createStatement()) {
            var values = new ArrayList<T>();
            if (statement.execute(sql)) {
                try (var rows = statement.getResultSet()) {
                    while (rows.next()) {
                        values.add(reader.read(rows));
                    }
                }
            }
            return values;
        } catch (SQLException e) {
            throw new Violation(
                    Violation.Kind.OPERATION_FAILED,
                    "'" + sql.lines().findFirst().orElse("") + "' failed",
                    e);
        }
    }

    /** Returns the rows of each table as text, in which binary columns are hexadecimal. */
    Map<String, String> contents() {
        var tables = strings("SELECT tablename FROM pg_tables WHERE schemaname = 'shop'");
        var sql = tables.stream()
                .map(each -> "SELECT '%s', coalesce(string_agg(t::text, ''), '') FROM shop.%1$s t".formatted(each))
                .collect(joining(" UNION ALL "));
        return query(sql, row -> Map.entry(row.getString(1), row.getString(2))).stream()
                .collect(toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    boolean hasTable(String table) {
        return !strings("SELECT tablename FROM pg_tables WHERE schemaname = 'shop' AND tablename = '" + table + "'")
                .isEmpty();
    }

    void terminateBackends() {
        execute("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = current_database() AND"
                + " backend_type = 'client backend' AND pid <> pg_backend_pid()");
    }

    Path dump() {
        var file = server.newFile("dump");
        server.run(
                "pg_dump",
                "--format=custom",
                "--compress=0",
                "--no-sync",
                "--schema=shop",
                "--file=" + file,
                address());
        return file;
    }

    /** Replaces the tables as the guide describes. */
    void restoreInPlace(Path dump) {
        var script = server.newFile("restore");
        server.run("pg_restore", "--clean", "--if-exists", "--schema=shop", "--file=" + script, dump.toString());
        var tables = strings(
                "SELECT 'shop.' || tablename FROM pg_tables WHERE schemaname = 'shop' AND starts_with(tablename,"
                        + " 'casty_') AND tablename <> 'casty_projection'");
        server.run(
                "psql",
                "--no-psqlrc",
                "--quiet",
                "--single-transaction",
                "--set=ON_ERROR_STOP=1",
                "--command=DROP TABLE " + String.join(", ", tables) + " CASCADE",
                "--file=" + script,
                address());
    }

    /** Fills a new database. */
    void restore(Path dump) {
        server.run("pg_restore", "--single-transaction", "--dbname=" + address(), dump.toString());
    }

    /** Starts to replicate all tables to a new database, as for a major upgrade. That copies no sequences. */
    void replicateTo(Database target) {
        server.run("pg_restore", "--schema-only", "--dbname=" + target.address(), dump().toString());
        execute("CREATE PUBLICATION move FOR ALL TABLES");
        // A subscription can't create its own slot on the server that it runs on.
        execute("SELECT pg_create_logical_replication_slot('" + name + "', 'pgoutput')");
        target.execute(
                "CREATE SUBSCRIPTION move CONNECTION '%s' PUBLICATION move WITH (create_slot = false, slot_name = '%s')"
                        .formatted(address(), name));
    }

    /** Waits until the target has every commit, and ends the replication. */
    void cutOverTo(Database target) {
        Patience.until(Violation.Kind.OPERATION_FAILED, () -> {
            execute("INSERT INTO shop.cutover VALUES (gen_random_uuid())");
            target.require("SELECT bool_and(srsubstate = 'r') FROM pg_subscription_rel");
        });
        var last = strings("INSERT INTO shop.cutover VALUES (gen_random_uuid()) RETURNING id")
                .getFirst();
        Patience.until(
                Violation.Kind.OPERATION_FAILED,
                () -> target.require("SELECT count(*) = 1 FROM shop.cutover WHERE id = '" + last + "'"));
        target.execute("DROP SUBSCRIPTION move");
    }

    private void require(String condition) {
        Violation.requireEqual(Violation.Kind.OPERATION_FAILED, condition, List.of("t"), strings(condition));
    }

    @Override
    public void close() {
        if (!strings("SELECT subname FROM pg_subscription s JOIN pg_database d ON d.oid = subdbid WHERE datname ="
                        + " current_database()")
                .isEmpty()) {
            execute("DROP SUBSCRIPTION move");
        }
        server.administration().execute("DROP DATABASE " + name + " WITH (FORCE)");
    }
}
