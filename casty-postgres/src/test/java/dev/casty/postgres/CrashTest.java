package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.depth.Depth;
import dev.casty.depth.Jvm;
import dev.casty.depth.Slow;
import dev.casty.testkit.postgres.PostgresServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Tests that killing a server or a process under load loses no acknowledged entry. */
@Slow
class CrashTest {
    private static final int ROUNDS = Depth.of(1, 2, 50);

    private static void awaitProgress(Ledgers ledgers, int more) {
        long before = ledgers.sum();
        await().atMost(Duration.ofMinutes(1)).until(() -> ledgers.sum() >= before + more);
    }

    @Test
    void aKilledServerLosesNothing() {
        TestDatabase.assumeInstalled();
        var ledgers = new Ledgers();
        var isOver = new AtomicBoolean();
        try (var server = PostgresServer.start()) {
            var journal = PostgresJournal.at(server.url());
            try (var open = journal.open()) {
                var writers = ledgers.write(open, 50, isOver::get);
                for (int round = 0; round < ROUNDS; round++) {
                    awaitProgress(ledgers, 500);
                    server.kill();
                    server.startAgain();
                }
                awaitProgress(ledgers, 500);
                isOver.set(true);
                Ledgers.join(writers);
                ledgers.requireAll(open);
            }
            try (var open = journal.open()) {
                ledgers.requireAll(open);
            }
        }
    }

    @Test
    void aKilledProcessLosesNothing() throws IOException {
        var schema = TestDatabase.schema();
        var journal = PostgresJournal.at(TestDatabase.url()).schema(schema);
        var ledgers = new Ledgers();
        for (int round = 0; round < ROUNDS; round++) {
            long end = ledgers.sum() + 300;
            var process = start(schema);
            try (var lines = process.inputReader()) {
                assertThat(lines.readLine()).isEqualTo("open");
                while (ledgers.sum() < end) {
                    note(lines, ledgers);
                }
                signal("KILL", process);
                lines.lines().forEach(each -> note(each, ledgers));
            } finally {
                process.destroyForcibly();
            }
        }
        try (var open = journal.open()) {
            ledgers.requireAll(open);
        }
    }

    @Test
    void aPausedProcessCantWriteWhenAnotherHasTakenOver() throws IOException {
        var schema = TestDatabase.schema();
        var journal = PostgresJournal.at(TestDatabase.url()).schema(schema).lease(Duration.ofSeconds(2));
        var ledgers = new Ledgers();
        var process = start(schema);
        try (var lines = process.inputReader()) {
            assertThat(lines.readLine()).isEqualTo("open");
            while (ledgers.sum() < 300) {
                note(lines, ledgers);
            }
            signal("STOP", process);
            try (var open = journal.open()) {
                var isOver = new AtomicBoolean();
                var mine = new Ledgers();
                var writers = mine.write(open, 8, isOver::get);
                awaitProgress(mine, 100);
                signal("CONT", process);
                // Its earlier acknowledgments are still in the pipe, followed by the report that it has lost the
                // journal.
                for (var line = lines.readLine(); !line.startsWith("lost"); line = lines.readLine()) {
                    note(line, ledgers);
                }
                awaitProgress(mine, 100);
                isOver.set(true);
                Ledgers.join(writers);
                ledgers.requireAll(open);
                mine.requireAll(open);
            }
        } finally {
            process.destroyForcibly();
        }
    }

    private static Process start(String schema) throws IOException {
        var builder = Jvm.of(WritingProcess.class, "-Xmx128m").command(TestDatabase.url(), schema, "2000");
        return builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }

    private static void signal(String name, Process process) throws IOException {
        try {
            assertThat(new ProcessBuilder("kill", "-" + name, "" + process.pid())
                            .start()
                            .waitFor())
                    .isZero();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static void note(BufferedReader lines, Ledgers ledgers) {
        try {
            note(lines.readLine(), ledgers);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The last line of a killed process may be cut off. */
    private static void note(String line, Ledgers ledgers) {
        var parts = line.split(" ");
        if (parts.length == 2 && parts[0].startsWith("/ledger-")) {
            ledgers.acknowledge(parts[0], Long.parseLong(parts[1]));
        }
    }
}
