package dev.casty.benchmarks.reminders;

import dev.casty.benchmarks.fork.ForkedJvm;
import dev.casty.benchmarks.fork.Outcome;
import dev.casty.benchmarks.page.NumberFormats;
import dev.casty.benchmarks.page.Results;
import dev.casty.benchmarks.page.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.commons.io.file.PathUtils;

/** Prints how late reminders fire and what pending reminders cost, measured over several interleaved forks. */
public final class ReminderCosts {
    private static final List<String> CARTS = List.of("1000000", "10000000");
    private static final List<String> OPTIONS = List.of("-Xmx512m");
    private static final Duration TIMEOUT = Duration.ofMinutes(30);
    private static final int FORKS = 3;
    private static final double MEGABYTE = 1e6;

    private enum Subject {
        UNDER_LOAD,
        NODE_DIES,
        FILLED_PLAIN,
        FILLED_REMINDED,
        PLAIN,
        REMINDED
    }

    private final Path folder;
    private final Results<Subject> results = new Results<>(Subject.class);

    private ReminderCosts(Path folder) {
        this.folder = folder;
    }

    /** Takes the numbers of passivated carts as arguments. The defaults are one million and ten million. */
    public static void main(String[] args) throws IOException, InterruptedException {
        var folder = Files.createTempDirectory("casty-reminders-");
        try {
            System.out.println(new ReminderCosts(folder).punctuality());
            for (var carts : args.length == 0 ? CARTS : List.of(args)) {
                System.out.println(new ReminderCosts(folder.resolve(carts)).atRest(carts));
            }
        } finally {
            PathUtils.deleteDirectory(folder);
        }
    }

    private Table punctuality() throws IOException, InterruptedException {
        for (int fork = 1; fork <= FORKS; fork++) {
            run(Subject.UNDER_LOAD, Punctuality.class, journal("busy-" + fork));
            run(Subject.NODE_DIES, Punctuality.class);
        }
        var table = new Table(List.of("reminder delay", "median, ms", "maximum, ms", "meanwhile"));
        table.row(delays(
                Subject.UNDER_LOAD,
                "%,d, with %d durable asks in flight".formatted(Punctuality.CARTS, Punctuality.IN_FLIGHT),
                results.cell(Subject.UNDER_LOAD, Punctuality.ASKS_PER_SECOND, NumberFormats::rate)
                        + " asks per second"));
        table.row(delays(
                Subject.NODE_DIES,
                Punctuality.REPLICATED_CARTS + ", due as one of three nodes dies",
                "the same number of other actors reply after %s ms"
                        .formatted(
                                results.cell(Subject.NODE_DIES, Punctuality.FAILOVER_MILLIS, NumberFormats::whole))));
        return table;
    }

    private List<String> delays(Subject subject, String title, String meanwhile) {
        return List.of(
                title,
                results.cell(subject, Punctuality.MEDIAN_MILLIS, NumberFormats::whole),
                results.cell(subject, Punctuality.LATEST_MILLIS, NumberFormats::whole),
                meanwhile);
    }

    private Table atRest(String carts) throws IOException, InterruptedException {
        run(Subject.FILLED_PLAIN, RestingCarts.class, journal("plain"), carts, RestingCarts.PLAIN);
        run(Subject.FILLED_REMINDED, RestingCarts.class, journal("reminded"), carts, RestingCarts.REMINDED);
        for (int fork = 1; fork <= FORKS; fork++) {
            run(Subject.PLAIN, RestingCarts.class, journal("plain"));
            run(Subject.REMINDED, RestingCarts.class, journal("reminded"));
        }
        long count = Long.parseLong(carts);
        var table = new Table(List.of(
                "%,d carts".formatted(count),
                "filled in, s",
                "opened in, s",
                "ratio",
                "heap, MB",
                "additional bytes per cart"));
        table.row(cost("without reminders", Subject.FILLED_PLAIN, Subject.PLAIN, count));
        table.row(cost("with a reminder each", Subject.FILLED_REMINDED, Subject.REMINDED, count));
        return table;
    }

    private List<String> cost(String title, Subject filled, Subject opened, long carts) {
        double heap = results.median(opened, RestingCarts.HEAP_BYTES);
        return List.of(
                title,
                results.cell(filled, RestingCarts.SECONDS, NumberFormats::digits),
                results.cell(opened, RestingCarts.SECONDS, NumberFormats::digits),
                results.ratio(opened, Subject.PLAIN, RestingCarts.SECONDS),
                NumberFormats.whole(heap / MEGABYTE),
                NumberFormats.whole((heap - results.median(Subject.PLAIN, RestingCarts.HEAP_BYTES)) / carts));
    }

    private String journal(String name) {
        return folder.resolve(name).toString();
    }

    private void run(Subject subject, Class<?> program, String... arguments) throws IOException, InterruptedException {
        var outcome = new ForkedJvm("reminders-" + subject, OPTIONS, program, List.of(arguments), TIMEOUT).run();
        if (outcome instanceof Outcome.Failed failed) {
            throw new IllegalStateException(subject + " " + failed.reason());
        }
        results.add(subject, outcome);
    }
}
