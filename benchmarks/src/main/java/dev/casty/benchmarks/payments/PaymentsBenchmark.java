package dev.casty.benchmarks.payments;

import dev.casty.benchmarks.fork.BackgroundLoad;
import dev.casty.benchmarks.fork.Database;
import dev.casty.benchmarks.page.Section;
import dev.casty.benchmarks.subject.Findings;
import dev.casty.benchmarks.subject.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.io.file.PathUtils;

/**
 * Measures the payment service. Each {@link Variant} keeps one JVM for the whole run, and warms up once for each kind
 * of load. In each {@link PaymentCase}, the JVMs then take turns. A variant that fails drops out.
 */
public final class PaymentsBenchmark {
    /** The subjects that implement payments. */
    public static final List<Subject> SUBJECTS =
            List.of(Subject.TRANSACTION, Subject.UPSERT, Subject.CASTY, Subject.CASTY_CLUSTER);

    /** Without checkpoints, which would fall into the rounds of an arbitrary subject. */
    private static final String NO_CHECKPOINTS = "checkpoint_timeout=1d";

    /** The shortest interval that PostgreSQL allows. Each checkpoint is spread over most of it. */
    private static final String FREQUENT_CHECKPOINTS = "checkpoint_timeout=30s";

    private static final int MAX_TRAINING_SECONDS = 40;

    private final PaymentOptions options;
    private final List<Contestant> running = new ArrayList<>();
    private final Findings findings = new Findings();
    private final PaymentTables tables = new PaymentTables();
    private final Map<Subject, Double> coldStartSeconds = new EnumMap<>(Subject.class);

    public PaymentsBenchmark(PaymentOptions options) {
        this.options = options;
    }

    /** Runs the benchmark and returns its section of the results page. */
    public Section measure() throws IOException, SQLException {
        var folder = Files.createTempDirectory(Files.createDirectories(options.disk()), "casty-payments");
        try (var database = open(NO_CHECKPOINTS)) {
            for (var variant : Variant.selected(options, folder)) {
                findings.attempt(variant.subject(), "the start of " + variant.id(), () -> {
                    var ready = variant.needsAotCache() ? train(variant, database, folder) : variant;
                    running.add(new Contestant(ready, options, folder));
                });
            }
            options.cases().forEach(each -> compare(each, database));
            running.forEach(each -> findings.addFailedCalls(each.variant().subject(), each.failedCalls()));
            System.out.println("The measurements have ended. Auditing after a restart.");
            List.copyOf(running).forEach(each -> attempt(each, "the last audit", () -> each.payAndCrash(database)));
            List.copyOf(running).forEach(each -> attempt(each, "the restart", each::auditAfterRestart));
            var section = findings.appendTo(
                    tables.markdown() + "\nThe database was " + database.describe("shared_buffers") + ".\n",
                    "every balance was right after each load, as was a sample after a restart");
            return section.withDetails(tables.csv());
        } finally {
            running.forEach(Contestant::close);
            PathUtils.deleteDirectory(folder);
        }
    }

    /** Returns the median payments per second that {@link #measure} has found, or NaN if the measurement failed. */
    public double rate(PaymentCase conditions, Subject subject) {
        return tables.rate(conditions, subject);
    }

    /** Returns for how long the subject's first load kept the JIT compiler busy, or NaN if it failed. */
    public double coldStartSeconds(Subject subject) {
        return coldStartSeconds.getOrDefault(subject, Double.NaN);
    }

    /** Records an AOT cache under the first load, and returns the variant that starts from it. */
    private Variant train(Variant variant, Database database, Path folder)
            throws IOException, InterruptedException, SQLException {
        var cache = folder.resolve(variant.id() + ".aot");
        try (var trainee = new Contestant(variant.with(List.of("-XX:AOTCacheOutput=" + cache)), options, folder)) {
            trainee.open(database, 0);
            var first = options.cases().getFirst();
            trainee.warmUp(first.load().warmUpLoad(), Math.min(first.maxWarmUpSeconds(), MAX_TRAINING_SECONDS));
            trainee.discard();
            trainee.jvm().finish();
        }
        // Without AOTMode=on, the JVM would ignore a cache that it can't use.
        return variant.with(List.of("-XX:AOTMode=on", "-XX:AOTCache=" + cache));
    }

    private void compare(PaymentCase conditions, Database database) {
        var selected = running.stream()
                .filter(each -> conditions.subjects().contains(each.variant().subject()))
                .toList();
        selected.forEach(each -> attempt(each, "the warm-up", () -> warmUp(each, conditions, database)));
        var rows = selected.stream()
                .map(each -> new Series(each, conditions, options))
                .toList();
        for (int round = 0; round < options.rounds(); round++) {
            for (var row : round % 2 == 0 ? rows : rows.reversed()) {
                if (!row.isComplete()
                        && !attempt(row.contestant(), conditions.title(), () -> takeTurn(row, conditions, database))) {
                    row.markFailed();
                }
            }
        }
        tables.addCase(conditions, rows);
    }

    private void warmUp(Contestant contestant, PaymentCase conditions, Database database)
            throws IOException, InterruptedException, SQLException {
        var load = conditions.load().warmUpLoad();
        if (contestant.curve(load).seconds() > 0) {
            return;
        }
        BackgroundLoad.awaitQuiet();
        long startNanos = System.nanoTime();
        contestant.open(database, 0);
        var startup = Duration.ofNanos(System.nanoTime() - startNanos);
        contestant.warmUp(load, conditions.maxWarmUpSeconds());
        coldStartSeconds.putIfAbsent(
                contestant.variant().subject(), (double) contestant.curve(load).seconds());
        tables.addWarmUp(contestant.variant(), contestant.curve(load).cells(contestant.variant(), load, startup));
        if (contestant.leavesWork(load)) {
            contestant.discard();
        }
    }

    private void takeTurn(Series row, PaymentCase conditions, Database database)
            throws IOException, InterruptedException, SQLException {
        if (conditions.load() != PaymentLoad.STORED_IDS) {
            row.takeTurn(database);
            return;
        }
        row.contestant().discard();
        try (var ownServer = open(FREQUENT_CHECKPOINTS)) {
            row.takeTurn(ownServer);
        }
    }

    private Database open(String checkpoints) {
        return Database.open(
                options.postgres(), "shared_buffers=1GB", "max_wal_size=64GB", "max_connections=400", checkpoints);
    }

    private boolean attempt(Contestant contestant, String name, Findings.Step step) {
        var variant = contestant.variant();
        if (running.contains(contestant)
                && !findings.attempt(variant.subject(), name + " (" + variant.id() + ")", step)) {
            running.remove(contestant);
            contestant.close();
        }
        return running.contains(contestant);
    }
}
