package dev.casty.benchmarks.keyed;

import dev.casty.benchmarks.fork.Folders;
import dev.casty.benchmarks.fork.ForkedJvm;
import dev.casty.benchmarks.fork.RunningJvm;
import dev.casty.benchmarks.fork.Spread;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Compares the CPU time of a write and a read of an actor per key with those of a map with a log. Each store has its own JVM
 * with 512 MB and 50 clients, and the JVMs alternate. The time includes the clients and garbage collection.
 *
 * <p>The first argument lists the numbers of keys. Of the default's, 1,000 are all active, and 300,000 mostly passivated. Each further
 * argument is a class path with another build of Casty, which is measured too.
 */
public final class KeyValueBenchmark {
    private static final int ROUNDS = 5;
    private static final int WARM_UP_SECONDS = 12;
    private static final int SECONDS = 3;
    private static final List<String> OPERATIONS = List.of("write", "read");

    private record Row(String store, RunningJvm jvm, String operation, Spread cpuMicros, Spread perSecond) {}

    private KeyValueBenchmark() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        System.out.println("| Keys | Store | Operation | CPU in µs | Range | Per second |\n|---|---|---|---|---|---|");
        for (var keys : (args.length > 0 ? args[0] : "1000,300000").split(",", -1)) {
            compare(keys, Stream.of(args).skip(1).toList());
        }
    }

    private static void compare(String keys, List<String> otherBuilds) throws IOException, InterruptedException {
        var folder = Files.createTempDirectory(Folders.output(), "keyed");
        var classPath = System.getProperty("java.class.path");
        var rows = new ArrayList<Row>();
        try {
            start("map", "map", classPath, keys, folder, rows);
            start("Casty", "actors", classPath, keys, folder, rows);
            for (var each : otherBuilds) {
                start(each, "actors", each + File.pathSeparator + classPath, keys, folder, rows);
            }
            for (int round = 0; round < ROUNDS; round++) {
                for (var each : rows) {
                    measure(each);
                }
            }
            rows.forEach(each -> print(keys, each));
        } finally {
            rows.stream().map(Row::jvm).distinct().forEach(RunningJvm::close);
            Folders.delete(folder);
        }
    }

    private static void start(String store, String kind, String classPath, String keys, Path parent, List<Row> rows)
            throws IOException, InterruptedException {
        var options = List.of("-Xms512m", "-Xmx512m", "-cp", classPath);
        var arguments =
                List.of(kind, keys, Files.createTempDirectory(parent, kind).toString());
        var jvm = new ForkedJvm("keyed-" + rows.size(), options, KeyValueFork.class, arguments, Duration.ofMinutes(5))
                .start();
        OPERATIONS.forEach(each -> rows.add(new Row(store, jvm, each, new Spread(), new Spread())));
        jvm.await();
        jvm.call("write " + WARM_UP_SECONDS);
        jvm.call("read " + SECONDS);
    }

    private static void measure(Row row) throws IOException, InterruptedException {
        var result = row.jvm.call(row.operation + " " + SECONDS);
        row.cpuMicros.add(result.value(KeyValueFork.CPU_MICROS));
        row.perSecond.add(result.value(KeyValueFork.PER_SECOND));
    }

    private static void print(String keys, Row row) {
        System.out.printf(
                Locale.ROOT,
                "| %s | %s | %s | %.1f | %.1f to %.1f | %,.0f |%n",
                keys,
                row.store,
                row.operation,
                row.cpuMicros.median(),
                row.cpuMicros.min(),
                row.cpuMicros.max(),
                row.perSecond.median());
    }
}
