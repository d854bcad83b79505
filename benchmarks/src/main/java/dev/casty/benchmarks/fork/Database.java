package dev.casty.benchmarks.fork;

import dev.casty.testkit.postgres.PostgresServer;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The PostgreSQL server of a benchmark. Each subject gets a new schema, so existing tables are never touched. */
public final class Database implements AutoCloseable {
    private final @Nullable PostgresServer temporary;
    private final String url;
    private final List<String> schemas = new ArrayList<>();

    private Database(@Nullable PostgresServer temporary, String url) {
        this.temporary = temporary;
        this.url = url;
    }

    /**
     * Uses the server at this JDBC URL or, if it is null, starts a temporary server with {@code fsync} on.
     *
     * @param settings further parameters of a temporary server, such as {@code shared_buffers=1GB}
     */
    public static Database open(@Nullable String url, String... settings) {
        if (url != null) {
            return new Database(null, url);
        }
        var server =
                PostgresServer.start(Stream.concat(Stream.of("fsync=on", "max_connections=200"), Stream.of(settings))
                        .toArray(String[]::new));
        return new Database(server, server.url());
    }

    /** Creates an empty schema, and returns a URL whose connections use it. */
    public String newSchema() throws SQLException {
        var schema = "benchmark_" + Long.toHexString(ThreadLocalRandom.current().nextLong());
        execute(url, "CREATE SCHEMA " + schema);
        schemas.add(schema);
        return url + (url.contains("?") ? "&" : "?") + "currentSchema=" + schema;
    }

    /** Drops a schema early, given its URL from {@link #newSchema}. */
    public static void dropSchema(String schemaUrl) throws SQLException {
        var name = Pattern.compile(".*currentSchema=(benchmark_\\w+).*").matcher(schemaUrl);
        if (!name.matches()) {
            throw new IllegalArgumentException("the URL must come from newSchema()");
        }
        execute(schemaUrl, "DROP SCHEMA " + name.group(1) + " CASCADE");
    }

    /** Describes the server's version, its durability setting, and any other parameters with these names. */
    public String describe(String... parameters) throws SQLException {
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            var settings = new ArrayList<String>();
            for (var name :
                    Stream.concat(Stream.of("fsync"), Stream.of(parameters)).toList()) {
                try (var value = statement.executeQuery("SHOW " + name)) {
                    value.next();
                    settings.add("`" + name + "` " + value.getString(1));
                }
            }
            return "PostgreSQL %d with %s"
                    .formatted(connection.getMetaData().getDatabaseMajorVersion(), String.join(", ", settings));
        }
    }

    /** Starts measuring the CPU time of the temporary server. It stays zero for any other server. */
    public CpuTimer startCpuTimer() {
        return new CpuTimer(() -> ProcessHandle.current()
                .descendants()
                .filter(each -> each.info().command().orElse("").endsWith("postgres")));
    }

    /** Executes a statement on a new connection. */
    public static void execute(String url, String sql) throws SQLException {
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Deletes the temporary server, or the schemas that were created on another server. */
    @Override
    public void close() throws SQLException {
        if (temporary != null) {
            temporary.close();
            return;
        }
        for (var schema : schemas) {
            execute(url, "DROP SCHEMA IF EXISTS " + schema + " CASCADE");
        }
    }
}
