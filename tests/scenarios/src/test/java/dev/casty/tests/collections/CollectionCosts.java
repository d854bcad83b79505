package dev.casty.tests.collections;

import dev.casty.ActorSystem;
import dev.casty.tests.fixtures.ApplicationLoader;
import dev.casty.tests.fixtures.Compiled;
import dev.casty.tests.fixtures.Scratch;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Prints a table of what one change to a recovered collection costs, at two sizes. Each actor has a single field. The
 * optional argument is a regular expression that selects declarations.
 *
 * <p>A run lasts until it has written a snapshot, so that the averages include one. If that would take too long, the
 * bytes of its changes count twice, because a snapshot is written after changes of its own size, and get an asterisk.
 */
final class CollectionCosts {

    private static final List<ElementKind> KINDS = List.of(ElementKind.values()).subList(0, 5);
    private static final long MIN_NANOS = 150_000_000;
    private static final long MAX_NANOS = 20_000_000_000L;

    private CollectionCosts() {}

    public static void main(String[] args) throws IOException {
        var sources = new TreeMap<String, String>();
        var rows = Declaration.ALL.stream()
                .filter(each -> args.length == 0 || each.toString().matches(args[0]))
                .toList();
        rows.forEach(row -> KINDS.forEach(
                kind -> sources.put(name(row, kind) + ".java", Shelves.source(name(row, kind), kind, List.of(row)))));
        var classes = Files.createTempDirectory("casty-collections");
        try (var loader = new ApplicationLoader(
                Compiled.withCasty(classes, sources).requireSuccess().folder())) {
            for (int round = 0; round < 5; round++) {
                KINDS.forEach(kind -> measure(loader, rows.getFirst(), kind, 1_000));
            }
            System.out.println("KB and microseconds at 1,000 / 100,000 elements, for " + KINDS);
            for (var row : rows) {
                System.out.println(KINDS.stream()
                        .map(kind -> cell(loader, row, kind))
                        .collect(Collectors.joining(" | ", "| `" + row + "` | ", " |")));
            }
        } finally {
            Scratch.delete(classes);
        }
    }

    private static String name(Declaration row, ElementKind kind) {
        return kind + "_" + Declaration.ALL.indexOf(row);
    }

    /** The large size comes first, so that the small one doesn't pay for the warm-up. */
    private static String cell(ApplicationLoader loader, Declaration row, ElementKind kind) {
        var large = measure(loader, row, kind, 100_000);
        return measure(loader, row, kind, 1_000) + " / " + large;
    }

    private static String measure(ApplicationLoader loader, Declaration row, ElementKind kind, int size) {
        var journal = new MeteredJournal();
        var changes = new SteadyChanges(kind, 0, size);
        try (var system = loader.as(ActorSystem.builder().journal(journal).workers(1)::build)) {
            Shelves.spawn(loader, name(row, kind), system, "shelf").run(changes::fill);
        }
        try (var system = loader.as(ActorSystem.builder().journal(journal).workers(1)::build)) {
            var shelf = Shelves.spawn(loader, name(row, kind), system, "shelf");
            shelf.run(changes::apply);
            System.gc();
            journal.reset();
            long cpuBefore = cpuNanos();
            long start = System.nanoTime();
            long steps = 0;
            for (long nanos = 0;
                    steps % 3 != 0
                            || nanos < MIN_NANOS
                            || journal.snapshotBytes.get() == 0 && nanos / steps * size < MAX_NANOS;
                    nanos = System.nanoTime() - start) {
                shelf.run(changes::apply);
                steps++;
            }
            long micros = (cpuNanos() - cpuBefore) / steps / 1_000;
            long snapshots = journal.snapshotBytes.get();
            long bytes = journal.changeBytes.get() + (snapshots == 0 ? journal.changeBytes.get() : snapshots);
            return String.format(Locale.ROOT, "%.1f%s, %,d", bytes / 1e3 / steps, snapshots == 0 ? "*" : "", micros);
        }
    }

    /** Leaves out the caller, which only waits, and the threads of the JVM itself. */
    private static long cpuNanos() {
        var threads = ManagementFactory.getThreadMXBean();
        return Arrays.stream(threads.getAllThreadIds())
                .filter(id -> id != Thread.currentThread().threadId())
                .map(threads::getThreadCpuTime)
                .sum();
    }
}
