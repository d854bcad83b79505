package dev.casty.benchmarks.overload;

import dev.casty.benchmarks.fork.Database;
import dev.casty.benchmarks.fork.ForkedJvm;
import dev.casty.benchmarks.fork.Outcome;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Offers 2 and 10 times the capacity to a system on PostgreSQL, in a 256 MB heap and with default timeouts. Arguments of the form
 * {@code name=value,value} replace the {@link #DEFAULTS}, and each combination gets its own JVM.
 *
 * <p>The capacity is the throughput of up to 2,000 callers that wait for their replies. With {@code work}, in microseconds of computation per
 * request, it is bounded by the hot actor's handler, or by the cores if there are many actors. Without, it is bounded by the commit
 * for transactions on a hot actor, and otherwise by the CPU time of Casty and PostgreSQL. The generator uses the same cores, so
 * creating the excess requests counts against the result, and it may fail to reach the intended rate. With
 * {@code connections}, the work is a wait for one of that many connections, which then bound the capacity and leave the cores free.
 */
public final class OverloadBenchmark {
    private static final Map<String, String> DEFAULTS = Map.of(
            "kinds",
            "transaction,once",
            "receivers",
            "hot,many",
            "work",
            "4000,0",
            "connections",
            "0",
            "nodes",
            "1",
            "seconds",
            "12",
            "factors",
            "2,10");

    private OverloadBenchmark() {}

    public static void main(String[] args) throws IOException, InterruptedException, SQLException {
        var options = parse(args);
        try (var database = Database.open(null, "checkpoint_timeout=1d", "max_wal_size=8GB")) {
            System.out.println(database.describe() + ", " + options);
            System.out.println(
                    "| Requests | Capacity per second | Offered | Successful | In the second half | Of its handler"
                            + " runs | Recovery |\n"
                            + "|---|---|---|---|---|---|---|");
            for (var work : values(options, "work")) {
                for (var kind : values(options, "kinds")) {
                    for (var receivers : values(options, "receivers")) {
                        measure(
                                "%s, %s, %s us".formatted(kind, receivers, work).toLowerCase(Locale.ROOT),
                                options,
                                List.of(
                                        database.newSchema(),
                                        values(options, "nodes").getFirst(),
                                        kind,
                                        receivers,
                                        work,
                                        values(options, "seconds").getFirst(),
                                        String.join(",", values(options, "factors"))));
                    }
                }
            }
        }
    }

    private static Map<String, String> parse(String[] args) {
        var options = new TreeMap<>(DEFAULTS);
        for (var each : args) {
            var parts = each.split("=", 2);
            if (parts.length < 2 || options.replace(parts[0], parts[1]) == null) {
                throw new IllegalArgumentException("an argument must replace one of " + DEFAULTS + ", but was " + each);
            }
        }
        return options;
    }

    private static List<String> values(Map<String, String> options, String name) {
        return List.of(Objects.requireNonNull(options.get(name))
                .toUpperCase(Locale.ROOT)
                .split(",", -1));
    }

    private static void measure(String title, Map<String, String> options, List<String> arguments)
            throws IOException, InterruptedException {
        var jvm = List.of(
                "-Xms256m", "-Xmx256m", "-XX:+ExitOnOutOfMemoryError", "-Dconnections=" + options.get("connections"));
        var outcome = new ForkedJvm("overload", jvm, OverloadFork.class, arguments, Duration.ofMinutes(5)).run();
        if (!(outcome instanceof Outcome.Measured result)) {
            System.out.println("| " + title + " | " + outcome + " |");
            return;
        }
        for (var factor : values(options, "factors")) {
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %,.0f | %.1fx | %.0f%% | %.0f%% | %.0f%% | %.1f s |%n",
                    title,
                    result.value("capacity"),
                    result.value("offered-" + factor),
                    100 * result.value("whole-" + factor),
                    100 * result.value("late-" + factor),
                    100 * result.value("useful-" + factor),
                    result.value("recovery-" + factor));
        }
    }
}
