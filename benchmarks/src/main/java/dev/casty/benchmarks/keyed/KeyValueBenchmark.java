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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;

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
    private static final int SECONDS = 2;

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
        var stores = new LinkedHashMap<String, RunningJvm>();
        try {
            stores.put("map", start("map", classPath, keys, folder));
            stores.put("Casty", start("actors", classPath, keys, folder));
            for (var each : otherBuilds) {
                stores.put(each, start("actors", each + File.pathSeparator + classPath, keys, folder));
            }
            measure(stores, keys, "write", WARM_UP_SECONDS);
            // The first reads evict the actors that have changed, and pay for their snapshots.
            measure(stores, keys, "read", 2 * SECONDS);
        } finally {
            stores.values().forEach(RunningJvm::close);
            PathUtils.deleteDirectory(folder);
        }
    }

    private static RunningJvm start(String kind, String classPath, String keys, Path parent)
            throws IOException, InterruptedException {
        var folder = Files.createTempDirectory(parent, kind);
        var options = List.of("-Xms512m", "-Xmx512m", "-cp", classPath);
        var arguments = List.of(kind, keys, folder.toString());
        var jvm = new ForkedJvm(
                        "keyed-" + folder.getFileName(), options, KeyValueFork.class, arguments, Duration.ofMinutes(5))
                .start();
        jvm.await();
        return jvm;
    }

    private static void measure(Map<String, RunningJvm> stores, String keys, String operation, int warmUpSeconds)
            throws IOException, InterruptedException {
        var rows = new ArrayList<Row>();
        for (var each : stores.entrySet()) {
            each.getValue().call(operation, warmUpSeconds);
            rows.add(new Row(each.getKey(), each.getValue(), operation, new Spread(), new Spread()));
        }
        for (int round = 0; round < ROUNDS; round++) {
            for (var each : rows) {
                var result = each.jvm.call(operation, SECONDS);
                each.cpuMicros.add(result.value(KeyValueFork.CPU_MICROS));
                each.perSecond.add(result.value(KeyValueFork.PER_SECOND));
            }
        }
        rows.forEach(each -> print(keys, each));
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
