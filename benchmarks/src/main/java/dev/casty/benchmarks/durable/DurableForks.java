package dev.casty.benchmarks.durable;

import dev.casty.benchmarks.fork.ForkedJvm;
import dev.casty.benchmarks.fork.Plan;
import dev.casty.benchmarks.page.Results;
import dev.casty.benchmarks.page.Section;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.apache.commons.io.file.PathUtils;

/**
 * Runs the durability and delivery benchmarks, alternating between their subjects. Each fork gets its own
 * folder, which is deleted afterwards. The journal for the recovery benchmark is written once in advance.
 */
public final class DurableForks {
    private final Plan plan;
    private final Path disk;
    private final Results<DurableSubject> results = new Results<>(DurableSubject.class);

    /** Creates a runner that writes to a temporary folder inside {@code disk}. */
    public DurableForks(Plan plan, Path disk) {
        this.plan = plan;
        this.disk = disk;
    }

    /** Measures state changes, recovery and disk usage. */
    public Section measure() throws IOException, InterruptedException {
        return measure(DurableSubject.DURABLE, this::markdown);
    }

    /** Measures deliveries, and asks for comparison. */
    public Section measureDeliveries() throws IOException, InterruptedException {
        return measure(DurableSubject.DELIVERIES, store -> new DeliveryTable(results).toString());
    }

    private Section measure(Set<DurableSubject> subjects, Function<FileStore, String> markdown)
            throws IOException, InterruptedException {
        var folder = Files.createTempDirectory(Files.createDirectories(disk), "casty-durable-");
        try {
            var baskets = Files.createDirectory(folder.resolve("baskets"));
            if (subjects.stream().anyMatch(DurableSubject::readsBaskets)) {
                System.out.println("baskets: "
                        + jvm("baskets", Baskets.class, folder, baskets.toString())
                                .run());
            }
            for (int fork = 1; fork <= plan.forks(); fork++) {
                alternate(subjects, fork, Files.createDirectory(folder.resolve("forks")), baskets);
            }
            return new Section(markdown.apply(Files.getFileStore(folder)), results.failures());
        } finally {
            PathUtils.deleteDirectory(folder);
        }
    }

    private void alternate(Set<DurableSubject> subjects, int number, Path folder, Path baskets)
            throws IOException, InterruptedException {
        var forks = new EnumMap<DurableSubject, ForkedJvm>(DurableSubject.class);
        for (var subject : subjects) {
            if (number <= subject.maxForks()) {
                var own = Files.createDirectory(folder.resolve(subject.id()));
                var journal = subject.readsBaskets() ? baskets : Files.createDirectory(own.resolve("journal"));
                var name = subject.id() + "-" + number;
                forks.put(subject, jvm(name, DurableMeasurement.class, own, subject.name(), journal.toString()));
            }
        }
        results.alternate(forks);
        PathUtils.deleteDirectory(folder);
    }

    /** Describes a fork whose temporary files, such as native libraries and locks, are deleted with its folder. */
    private ForkedJvm jvm(String name, Class<?> program, Path temporary, String... arguments) {
        var all = new ArrayList<>(List.of(arguments));
        all.addAll(DurableSizes.of(plan).toArguments());
        var options = List.of("-Xmx" + plan.heap(), "-Djava.io.tmpdir=" + temporary);
        return new ForkedJvm("durable-" + name, options, program, all, plan.timeout());
    }

    private String markdown(FileStore store) {
        return """
            ## Durable actors

            Medians and ranges on %s (%s). After each measurement, the store is reopened and must contain every
            acknowledged change.

            %s
            %s
            %s
            %s
            %s\
            """.formatted(
                        store.type(),
                        store.name(),
                        new ChangeTables(results),
                        new RecoveryTable(results),
                        new DiskUsageTable(results, plan.changes()),
                        new PutTable(results),
                        new CodecTable(results));
    }
}
