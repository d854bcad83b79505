package dev.casty.benchmarks.postgres;

import com.sun.management.OperatingSystemMXBean;
import dev.casty.ActorSystem;
import dev.casty.benchmarks.workload.AskWindow;
import dev.casty.postgres.PostgresJournal;
import dev.casty.testkit.postgres.PostgresServer;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

/**
 * Measures the extra cost of a state change in a {@code @Queryable} actor, interleaved with a plain durable actor on
 * the same server. It reports the CPU time of this process and of the server's writing backend, which is more reliable
 * than throughput on a busy machine. Requires Linux.
 */
final class QueryableChanges {
    private static final int ROUNDS = 7;
    private static final int IN_FLIGHT = 512;
    private static final int CHANGES = 10_000;
    /** The length of the kernel's clock tick, which is the unit of {@code /proc/PID/stat}. */
    private static final double MICROS_PER_TICK = 10_000;

    private static final OperatingSystemMXBean PROCESS =
            (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();

    private QueryableChanges() {}

    /** The cost of one change, in microseconds. */
    private record Cost(double client, double server, double elapsed) {}

    public static void main(String... args) throws SQLException, IOException {
        try (var server = PostgresServer.start("fsync=on");
                var system = ActorSystem.builder()
                        .journal(PostgresJournal.at(server.url()))
                        .build()) {
            var plain = IntStream.range(0, IN_FLIGHT)
                    .mapToObj(each -> system.actor("plain-" + each, Order_PlainRef.spec()))
                    .toArray(Order_PlainRef[]::new);
            var asked = IntStream.range(0, IN_FLIGHT)
                    .mapToObj(each -> system.actor("asked-" + each, Order_AskedRef.spec()))
                    .toArray(Order_AskedRef[]::new);
            var costs = new Cost[2][ROUNDS];
            for (int round = -1; round < ROUNDS; round++) {
                var first = measure(server.url(), i -> plain[(int) (i % IN_FLIGHT)].askAsync(article(i)));
                var second = measure(server.url(), i -> asked[(int) (i % IN_FLIGHT)].askAsync(article(i)));
                if (round >= 0) {
                    costs[0][round] = first;
                    costs[1][round] = second;
                }
            }
            print("plain", costs[0]);
            print("@Queryable", costs[1]);
        }
    }

    private static Order.Add article(long number) {
        return new Order.Add((int) (number / IN_FLIGHT));
    }

    private static Cost measure(String url, LongFunction<CompletableFuture<Long>> ask)
            throws SQLException, IOException {
        long writer = writer(url);
        double server = serverMicros(writer);
        long client = PROCESS.getProcessCpuTime();
        long startNanos = System.nanoTime();
        AskWindow.ask(IN_FLIGHT, CHANGES, ask);
        return new Cost(
                (PROCESS.getProcessCpuTime() - client) / 1e3 / CHANGES,
                (serverMicros(writer) - server) / CHANGES,
                (System.nanoTime() - startNanos) / 1e3 / CHANGES);
    }

    private static long writer(String url) throws SQLException {
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement();
                var found = statement.executeQuery("SELECT backend FROM casty_writer WHERE id = 0")) {
            found.next();
            return found.getLong(1);
        }
    }

    private static double serverMicros(long process) throws IOException {
        var stat = Files.readString(Path.of("/proc/" + process + "/stat"));
        var fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) * MICROS_PER_TICK;
    }

    private static void print(String label, Cost[] costs) {
        System.out.printf(
                "%-10s one change: %.1f us of this process, %.1f us of the server, %.1f us between two%n",
                label,
                median(Arrays.stream(costs).mapToDouble(Cost::client).toArray()),
                median(Arrays.stream(costs).mapToDouble(Cost::server).toArray()),
                median(Arrays.stream(costs).mapToDouble(Cost::elapsed).toArray()));
    }

    private static double median(double[] values) {
        Arrays.sort(values);
        return values[values.length / 2];
    }
}
