package dev.casty.benchmarks.durable;

import dev.casty.benchmarks.fork.Folders;
import dev.casty.benchmarks.fork.ForkedJvm;
import dev.casty.benchmarks.fork.Outcome;
import dev.casty.benchmarks.fork.Plan;
import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.page.NumberFormats;
import dev.casty.benchmarks.page.Results;
import dev.casty.benchmarks.page.Section;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Runs the durability and delivery benchmarks, interleaving their subjects over several forks. Each fork gets its own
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
                report(jvm("baskets", Baskets.class, folder, baskets.toString()));
            }
            for (int fork = 1; fork <= plan.forks(); fork++) {
                for (var subject : DurableSubject.values()) {
                    if (subjects.contains(subject) && fork <= subject.maxForks()) {
                        run(subject, fork, folder, baskets);
                    }
                }
            }
            return new Section(markdown.apply(Files.getFileStore(folder)), results.failures());
        } finally {
            Folders.delete(folder);
        }
    }

    private void run(DurableSubject subject, int number, Path folder, Path baskets)
            throws IOException, InterruptedException {
        var own = Files.createDirectory(folder.resolve(subject.id()));
        var measured = subject.readsBaskets() ? baskets : Files.createDirectory(own.resolve("journal"));
        var jvm = jvm(subject.id() + "-" + number, DurableMeasurement.class, own, subject.name(), measured.toString());
        results.add(subject, report(jvm));
        Folders.delete(own);
    }

    /** Describes a fork whose temporary files, such as native libraries and locks, are deleted with its folder. */
    private ForkedJvm jvm(String name, Class<?> program, Path temporary, String... arguments) {
        var all = new ArrayList<>(List.of(arguments));
        all.addAll(DurableSizes.of(plan).toArguments());
        var options = List.of("-Xmx" + plan.heap(), "-Djava.io.tmpdir=" + temporary);
        return new ForkedJvm("durable-" + name, options, program, all, plan.timeout());
    }

    private static Outcome report(ForkedJvm jvm) throws IOException, InterruptedException {
        var outcome = jvm.run();
        System.out.println(jvm.name() + ": "
                + switch (outcome) {
                    case Outcome.Measured measured -> describe(measured.readings());
                    case Outcome.Failed failed -> failed.reason();
                });
        return outcome;
    }

    private static String describe(List<Reading> readings) {
        return readings.stream()
                .map(reading -> reading.name() + " " + NumberFormats.digits(reading.value()))
                .collect(Collectors.joining(", "));
    }

    private String markdown(FileStore store) {
        return """
            ## Durable actors

            On the file system %s of %s: median (least to most) of the forks; ratios are of medians. After each measurement the
            journal, file or database is opened again and must hold everything that was acknowledged.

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
