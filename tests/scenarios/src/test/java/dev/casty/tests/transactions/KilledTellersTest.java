package dev.casty.tests.transactions;

import static dev.casty.tests.transactions.TellerProcess.ACCOUNTS;
import static dev.casty.tests.transactions.TellerProcess.INITIAL_BALANCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.depth.Depth;
import dev.casty.depth.Jvm;
import dev.casty.depth.Rotating;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.postgres.PostgresJournal;
import dev.casty.testkit.postgres.PostgresServer;
import dev.casty.tests.fixtures.TestSchema;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Three processes transfer money among a few accounts, while they and PostgreSQL are killed and paused. */
@Slow
@Rotating
class KilledTellersTest {
    private static final int TRANSFERS = Depth.of(1_000, 1_000, 100_000);
    /** From this many transfers on, the optimizing compiler pays for itself. */
    private static final int LONG_RUN = 10_000;

    private static final int TRANSFERS_PER_FAULT = Math.clamp(TRANSFERS / 25, 400, 4_000);
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final long TOTAL = ACCOUNTS * INITIAL_BALANCE;

    /** How often the processes have printed each line. */
    private final Map<String, Long> lines = new ConcurrentHashMap<>();

    private final List<Process> nodes = new ArrayList<>();

    @Test
    void everyReaderSeesTheSameTotal() {
        TestSchema.assumeInstalled();
        Seeds.once(seed -> {
            try (var server = PostgresServer.start()) {
                try {
                    run(server, new Random(seed));
                } finally {
                    nodes.forEach(Process::destroyForcibly);
                }
            }
        });
    }

    private void run(PostgresServer server, Random random) throws Exception {
        try (var system = ActorSystem.builder()
                .journal(PostgresJournal.at(server.url()))
                .askTimeout(PATIENCE)
                .build()) {
            IntStream.range(0, ACCOUNTS)
                    .forEach(each -> AccountRef.of(system, each).ask(new Account.Credit(INITIAL_BALANCE)));
        }
        IntStream.range(0, 3).forEach(_ -> nodes.add(start(server)));
        int fault = random.nextInt(4);
        for (long goal = TRANSFERS_PER_FAULT; goal < TRANSFERS; goal += TRANSFERS_PER_FAULT) {
            awaitTransfers(goal, server);
            inject(fault++ % 4, server, random.nextInt(nodes.size()));
        }
        awaitTransfers(TRANSFERS, server);

        nodes.forEach(KilledTellersTest::poke);
        await().atMost(PATIENCE).until(() -> count("stopped") == nodes.size());
        await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).until(this::holdsNothing);
        System.out.println(new TreeMap<>(lines));
        assertThat(lines.keySet()).filteredOn(each -> each.startsWith("total")).containsExactly("total " + TOTAL);
        assertThat(lines.keySet()).filteredOn(each -> each.startsWith("sum")).containsExactly("sum " + TOTAL);
        assertThat(query(server, "SELECT count(*) FROM casty_event") - ACCOUNTS)
                .isEven()
                .isGreaterThanOrEqualTo(2 * count("transferred"));
    }

    private void awaitTransfers(long goal, PostgresServer server) {
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(300)).until(() -> {
            lines.merge("sum " + query(server, "SELECT sum(balance) FROM casty_view_tx_account"), 1L, Long::sum);
            return count("transferred") >= goal;
        });
    }

    private void inject(int fault, PostgresServer server, int node) throws Exception {
        lines.merge("faults", 1L, Long::sum);
        switch (fault) {
            case 0 -> {
                nodes.get(node).destroyForcibly().waitFor();
                nodes.set(node, start(server));
            }
            case 1 -> {
                server.kill();
                server.startAgain();
            }
            case 2 -> {
                signal("STOP", nodes.get(node));
                Thread.sleep(Duration.ofSeconds(6));
                signal("CONT", nodes.get(node));
            }
            default -> {
                server.pause();
                Thread.sleep(Duration.ofSeconds(6));
                server.resume();
            }
        }
    }

    private boolean holdsNothing() {
        long before = count("held 0");
        lines.keySet().removeIf(each -> each.startsWith("held"));
        nodes.forEach(KilledTellersTest::poke);
        return before == nodes.size();
    }

    private long count(String line) {
        return lines.getOrDefault(line, 0L);
    }

    private Process start(PostgresServer server) {
        try {
            var compiler = "-XX:TieredStopAtLevel=" + (TRANSFERS < LONG_RUN ? 1 : 4);
            var process = Jvm.of(TellerProcess.class, "-Xmx256m", compiler)
                    .command(server.url())
                    .redirectErrorStream(true)
                    .start();
            Thread.ofVirtual().start(() -> read(process));
            return process;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void read(Process process) {
        try (var output = process.inputReader(UTF_8)) {
            output.lines()
                    .filter(each -> each.matches("[a-z]+( -?\\d+)?"))
                    .forEach(each -> lines.merge(each, 1L, Long::sum));
        } catch (IOException | UncheckedIOException killed) {
            // Its stream was closed with it.
        }
    }

    private static void poke(Process node) {
        try {
            node.getOutputStream().write('\n');
            node.getOutputStream().flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void signal(String name, Process node) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("kill", "-" + name, String.valueOf(node.pid()))
                        .start()
                        .waitFor())
                .isZero();
    }

    private static long query(PostgresServer server, String sql) throws SQLException {
        try (var connection = DriverManager.getConnection(server.url());
                var statement = connection.createStatement();
                var rows = statement.executeQuery(sql)) {
            assertThat(rows.next()).isTrue();
            return rows.getLong(1);
        }
    }
}
