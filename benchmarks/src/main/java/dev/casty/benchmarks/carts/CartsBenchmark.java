package dev.casty.benchmarks.carts;

import dev.casty.benchmarks.carts.CartsFork.Command;
import dev.casty.benchmarks.fork.BackgroundLoad;
import dev.casty.benchmarks.fork.Database;
import dev.casty.benchmarks.fork.Outcome;
import dev.casty.benchmarks.fork.RunningJvm;
import dev.casty.benchmarks.fork.Spread;
import dev.casty.benchmarks.page.NumberFormats;
import dev.casty.benchmarks.page.Section;
import dev.casty.benchmarks.subject.ClassPaths;
import dev.casty.benchmarks.subject.Deployment;
import dev.casty.benchmarks.subject.Findings;
import dev.casty.benchmarks.subject.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.io.file.PathUtils;

/**
 * Measures the cart service in process. Each subject gets one JVM, which is warmed up once and then stays idle between
 * its short rounds, because a warm-up takes far longer than a measurement. A subject that fails drops out.
 */
public final class CartsBenchmark {
    private static final List<Subject> DEFAULT_SUBJECTS =
            List.copyOf(EnumSet.complementOf(EnumSet.of(Subject.TRANSACTION_INSTANCES)));

    private final CartOptions options;
    private final List<Subject> subjects;
    private final List<CartLoad> loads;
    private final Duration warmUpLimit;
    private final Duration training;
    private final Duration round;
    private final Map<Subject, Contestant> running = new EnumMap<>(Subject.class);
    private final Findings findings = new Findings();
    private final Spread backgroundCores = new Spread();
    private final CartTables tables;

    private record Contestant(Deployment deployment, RunningJvm jvm) {}

    /** Creates a benchmark of the warm-up, and then of throughput and latency under each load. */
    public CartsBenchmark(CartOptions options) {
        this(options, options.loads().isEmpty() ? List.of(CartLoad.values()) : options.loads(), CartsFork.MAX_WARM_UP);
    }

    private CartsBenchmark(CartOptions options, List<CartLoad> loads, Duration warmUpLimit) {
        this.options = options;
        this.loads = loads;
        this.warmUpLimit = options.quick() ? Duration.ofSeconds(5) : warmUpLimit;
        subjects = options.subjects().isEmpty() ? DEFAULT_SUBJECTS : options.subjects();
        training = Duration.ofSeconds(options.quick() ? 2 : 20);
        round = Duration.ofMillis(options.quick() ? 200 : 2_000);
        tables = new CartTables(subjects, loads);
    }

    /** Creates a benchmark of only the throughput after a start. */
    public static CartsBenchmark ofWarmUp(CartOptions options) {
        return new CartsBenchmark(options, List.of(), Duration.ofSeconds(CartsFork.FIRST_SECONDS.getLast()));
    }

    /** Returns the median calls per second that {@link #measure} has found, or NaN if the measurement failed. */
    public double rate(Subject subject, CartLoad load) {
        return tables.rate(subject, load);
    }

    /** Runs the benchmark and returns its section of the results page. */
    public Section measure() throws IOException, SQLException, InterruptedException {
        var folder = Files.createTempDirectory(Files.createDirectories(options.disk()), "casty-carts");
        try (var database = Database.open(options.postgres())) {
            var server = database.describe();
            var classPath = List.of("-cp", ClassPaths.of(CartsFork.class, options.classes(), options.aot(), folder));
            for (var subject : subjects) {
                attempt(subject, "the warm-up", () -> warmUp(subject, start(subject, database, folder, classPath)));
            }
            for (int run = 0; run < options.runs(); run++) {
                var order = Subject.order(subjects, run);
                loads.forEach(load -> order.forEach(subject -> measureRounds(subject, load, database)));
            }
            audit(classPath);
            var background = NumberFormats.spread(backgroundCores, NumberFormats::digits);
            var section = findings.appendTo(
                    tables.markdown()
                            + "\nThe database was %s. Just before a measurement, it and the idle JVMs used %s cores.\n"
                                    .formatted(server, background),
                    Audit.VERIFIED);
            return section.withDetails(tables.csv());
        } finally {
            running.values().forEach(each -> each.jvm.close());
            PathUtils.deleteDirectory(folder);
        }
    }

    private RunningJvm start(Subject subject, Database database, Path folder, List<String> classPath)
            throws IOException, SQLException, InterruptedException {
        System.out.println(subject.id() + ": starting");
        var jvmOptions = new ArrayList<>(classPath);
        if (options.aot()) {
            // Without AOTMode=on, the JVM would ignore a cache that it can't use.
            var cache = train(CartNode.deploy(subject, database, folder), classPath);
            jvmOptions.addAll(List.of("-XX:AOTMode=on", "-XX:AOTCache=" + cache));
        }
        var deployment = CartNode.deploy(subject, database, folder);
        backgroundCores.add(BackgroundLoad.awaitQuiet());
        long startNanos = System.nanoTime();
        var jvm = CartsFork.start("carts", deployment, jvmOptions);
        running.put(subject, new Contestant(deployment, jvm));
        jvm.await();
        tables.addStartup(subject, Duration.ofNanos(System.nanoTime() - startNanos));
        return jvm;
    }

    private Path train(Deployment deployment, List<String> classPath) throws IOException, InterruptedException {
        var cache = deployment.folder().resolve("carts.aot");
        var jvmOptions = new ArrayList<>(classPath);
        jvmOptions.add("-XX:AOTCacheOutput=" + cache);
        try (var jvm = CartsFork.start("carts-training", deployment, jvmOptions)) {
            jvm.await();
            jvm.call(Command.WARM_UP, training, training);
            jvm.finish();
        }
        return cache;
    }

    private void warmUp(Subject subject, RunningJvm jvm) throws IOException, InterruptedException {
        var reported = Duration.ofSeconds(CartsFork.FIRST_SECONDS.getLast());
        var minimum = subject.hasActors() && !options.quick() ? reported : Duration.ZERO;
        var limit = subject.hasActors() ? warmUpLimit : warmUpLimit.dividedBy(4);
        tables.addWarmUp(subject, call(subject, jvm, Command.WARM_UP, minimum, limit));
        // A pure load takes branches that the mix doesn't. The long cold round stores enough carts for a measured one.
        for (var load : loads) {
            var length = load == CartLoad.COLD ? round.multipliedBy(2) : round;
            for (var lookup : Lookup.of(subject)) {
                call(subject, jvm, Command.REHEARSE, lookup, load, length);
            }
        }
    }

    private void measureRounds(Subject subject, CartLoad load, Database database) {
        if (!load.appliesTo(subject)) {
            return;
        }
        for (var lookup : Lookup.of(subject)) {
            var contestant = running.get(subject);
            if (contestant != null) {
                attempt(subject, "a round", () -> measureRound(subject, contestant.jvm, lookup, load, database));
            }
        }
    }

    private void measureRound(Subject subject, RunningJvm jvm, Lookup lookup, CartLoad load, Database database)
            throws IOException, InterruptedException {
        backgroundCores.add(BackgroundLoad.awaitQuiet());
        var databaseCpu = database.startCpuTimer();
        var result = call(subject, jvm, Command.MEASURE, lookup, load, round);
        long databaseNanos = databaseCpu.elapsedNanos();
        if (load == CartLoad.COLD && subject.hasActors() && result.value(CartsFork.RESIDENT) > 0) {
            findings.add(subject, "a round was discarded, because some of its carts were still in memory");
        } else {
            tables.addRound(subject, lookup, load, result);
            if (databaseNanos > 0 && subject.usesDatabase()) {
                tables.addDatabaseCpu(subject, lookup, load, databaseNanos / result.value(CartsFork.CALLS));
            }
        }
    }

    private Outcome.Measured call(Subject subject, RunningJvm jvm, Object... command)
            throws IOException, InterruptedException {
        var result = jvm.call(command);
        System.out.println(subject.id() + " " + Arrays.toString(command) + ": " + result);
        findings.addFailedCalls(subject, (long) result.value(CartsFork.FAILED));
        return result;
    }

    private void audit(List<String> classPath) {
        var audits = new ArrayList<Audit>();
        new EnumMap<>(running)
                .forEach((subject, each) -> attempt(subject, "the audit", () -> {
                    var expectations = new ArrayList<Audit.Expectation>();
                    for (var lookup : Lookup.of(subject)) {
                        expectations.add(Audit.Expectation.parse(lookup, each.jvm.call(Command.EXPECTATION, lookup)));
                    }
                    each.jvm.close();
                    audits.add(new Audit(each.deployment, classPath, expectations));
                }));
        Audit.runAll("carts", audits, findings);
    }

    private void attempt(Subject subject, String name, Findings.Step step) {
        if (!findings.attempt(subject, name, step)) {
            Optional.ofNullable(running.remove(subject)).ifPresent(failed -> failed.jvm.close());
        }
    }
}
