package dev.casty.tests.reports;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.casty.depth.PgBouncer;
import dev.casty.testkit.postgres.PostgresServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** The PostgreSQL server and the PgBouncer that all runs share. Thread-safe. */
final class Server implements AutoCloseable {
    private final PostgresServer postgres = PostgresServer.start(
            "max_connections=600",
            "deadlock_timeout=50ms",
            "wal_level=logical",
            "wal_retrieve_retry_interval=20ms",
            "max_worker_processes=40",
            "max_logical_replication_workers=30",
            "max_replication_slots=40",
            "max_wal_senders=40",
            "jit=off");

    private final AtomicInteger databases = new AtomicInteger();
    private final Path scratch;
    private final PgBouncer pooler;

    Server(Path scratch) throws IOException {
        this.scratch = scratch;
        pooler = new PgBouncer(postgres.url(), scratch);
    }

    Database createDatabase() {
        var name = "run" + databases.incrementAndGet();
        administration().execute("CREATE DATABASE " + name);
        return new Database(this, name);
    }

    Database administration() {
        return new Database(this, "postgres");
    }

    String url(String database, boolean isPooled) {
        return (isPooled ? pooler.url() : postgres.url()).replace("/postgres?", "/" + database + "?");
    }

    Path newFile(String prefix) {
        try {
            return Files.createTempFile(scratch, prefix, "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs one of the server's client programs. */
    void run(String program, String... arguments) {
        var binaries = administration()
                .strings("SELECT setting FROM pg_config WHERE name = 'BINDIR'")
                .getFirst();
        var command = new ArrayList<>(List.of(binaries + "/" + program));
        command.addAll(List.of(arguments));
        try {
            var process = new ProcessBuilder(command).redirectErrorStream(true).start();
            var output = new String(process.getInputStream().readAllBytes(), UTF_8);
            if (process.onExit().join().exitValue() != 0) {
                throw new Violation(Violation.Kind.OPERATION_FAILED, program + " failed: " + output);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        pooler.close();
        postgres.close();
    }
}
