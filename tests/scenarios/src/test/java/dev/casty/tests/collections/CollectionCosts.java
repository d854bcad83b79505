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
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Prints a table of what one change to a recovered collection costs, at two sizes. Each actor has a single field. The
 * optional argument is a regular expression that selects declarations, or {@code documented} for the table in the
 * documentation. It uses only the public API, so it also runs with the jars of a release on the class path.
 *
 * <p>A run lasts until it has written a snapshot, so that the averages include one. If that would take too long, the
 * bytes of its changes count twice, because a snapshot is written after changes of its own size, and get an asterisk.
 */
final class CollectionCosts {

    private static final long MIN_NANOS = 150_000_000;
    private static final long MAX_NANOS = 20_000_000_000L;

    /** The table in {@code docs/decisions/codecs.md}. */
    private static final Table DOCUMENTED = new Table(
            "Microseconds",
            declarations("(final )?(List = ArrayList|Map = HashMap)|TreeMap = TreeMap"),
            List.of(
                    ElementKind.VALUE,
                    ElementKind.RECORD_WITH_LIST,
                    ElementKind.RECORD_WITH_BYTES,
                    ElementKind.MUTABLE_CLASS),
            cost -> String.format(Locale.ROOT, "%,d", cost.micros()));

    private record Table(
            String units, List<Declaration> rows, List<ElementKind> columns, Function<Cost, String> format) {}

    /** The averages for one message. */
    private record Cost(double kilobytes, boolean isEstimate, long micros) {
        @Override
        public String toString() {
            return String.format(Locale.ROOT, "%.1f%s, %,d", kilobytes, isEstimate ? "*" : "", micros);
        }
    }

    private CollectionCosts() {}

    public static void main(String[] args) throws IOException {
        var selection = args.length == 0 ? ".*" : args[0];
        print(
                selection.equals("documented")
                        ? DOCUMENTED
                        : new Table(
                                "KB and microseconds",
                                declarations(selection),
                                List.of(ElementKind.values()).subList(0, 5),
                                Cost::toString));
    }

    private static List<Declaration> declarations(String regex) {
        return Declaration.ALL.stream()
                .filter(each -> each.toString().matches(regex))
                .toList();
    }

    private static void print(Table table) throws IOException {
        var sources = new TreeMap<String, String>();
        table.rows()
                .forEach(row -> table.columns()
                        .forEach(kind -> sources.put(
                                name(row, kind) + ".java", Shelves.source(name(row, kind), kind, List.of(row)))));
        var classes = Files.createTempDirectory("casty-collections");
        try (var loader = new ApplicationLoader(
                Compiled.withCasty(classes, sources).requireSuccess().folder())) {
            for (int round = 0; round < 5; round++) {
                table.columns().forEach(kind -> measure(loader, table.rows().getFirst(), kind, 1_000));
            }
            System.out.println(table.units() + " at 1,000 / 100,000 elements, for " + table.columns());
            for (var row : table.rows()) {
                System.out.println(table.columns().stream()
                        .map(kind -> cell(loader, row, kind, table.format()))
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
    private static String cell(
            ApplicationLoader loader, Declaration row, ElementKind kind, Function<Cost, String> format) {
        var large = measure(loader, row, kind, 100_000);
        return format.apply(measure(loader, row, kind, 1_000)) + " / " + format.apply(large);
    }

    private static Cost measure(ApplicationLoader loader, Declaration row, ElementKind kind, int size) {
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
            return new Cost(bytes / 1e3 / steps, snapshots == 0, micros);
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
