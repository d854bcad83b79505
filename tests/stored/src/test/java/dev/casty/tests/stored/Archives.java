package dev.casty.tests.stored;

import dev.casty.depth.Jvm;
import dev.casty.testkit.postgres.PostgresServer;
import dev.casty.tests.stored.reader.Sql;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** Packs and unpacks the files of a data folder: an archive for each folder, and a dump for each database. */
final class Archives {
    static final String FILES = ".tar.gz";
    static final String TABLES = ".sql.gz";

    private static final AtomicInteger DATABASES = new AtomicInteger();

    private Archives() {}

    /** Unpacks an archive below the parent, and returns its folder. */
    static String unpack(Path data, String name, Path parent) throws IOException, InterruptedException {
        run("tar", "-xzf", data.resolve(name + FILES).toString(), "-C", parent.toString());
        return parent.resolve(name).toString();
    }

    /** Packs a folder below the parent. */
    static void pack(Path data, String name, Path parent) throws IOException, InterruptedException {
        var archive = data.resolve(name + FILES).toString();
        run("tar", "--owner=0", "--group=0", "--numeric-owner", "-czf", archive, "-C", parent.toString(), name);
    }

    /** Creates an empty database, and returns its JDBC URL. */
    static String newDatabase(PostgresServer server) throws SQLException {
        var database = "stored_" + DATABASES.incrementAndGet();
        new Sql(server.url()).run("CREATE DATABASE " + database);
        return server.url().replace("/postgres?", "/" + database + "?");
    }

    /** Restores a dump into a new database, and returns its JDBC URL. */
    static String restore(Path data, String name, PostgresServer server)
            throws IOException, InterruptedException, SQLException {
        var url = newDatabase(server);
        var script = Files.createTempFile("casty-dump", ".sql");
        try (var dump = new GZIPInputStream(Files.newInputStream(data.resolve(name + TABLES)))) {
            Files.write(script, dump.readAllBytes());
            run("psql", "-X", "-q", "-v", "ON_ERROR_STOP=1", "-f", script.toString(), uri(url));
        } finally {
            Files.delete(script);
        }
        return url;
    }

    static void dump(Path data, String name, String url) throws IOException, InterruptedException, SQLException {
        // A writer's name contains the host name, and older versions of psql don't know \restrict.
        new Sql(url).run("UPDATE casty_writer SET name = 'a process' WHERE name IS NOT NULL AND id >= 0");
        var script =
                run("pg_dump", "--no-owner", "--no-privileges", uri(url)).replaceAll("(?m)^\\\\(un)?restrict .*\n", "");
        try (var dump = new GZIPOutputStream(Files.newOutputStream(data.resolve(name + TABLES)))) {
            dump.write(script.getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Returns a JDBC URL in the form that PostgreSQL's programs and {@code casty-journal} take. */
    static String uri(String url) {
        return url.replaceAll("jdbc:postgresql://(.*)\\?user=(.*)", "postgresql://$2@$1");
    }

    private static String run(String... command) throws IOException, InterruptedException {
        return Jvm.run(new ProcessBuilder(command)).requireSuccess();
    }
}
