package dev.casty.benchmarks.http;

import dev.casty.benchmarks.carts.Audit;
import dev.casty.benchmarks.carts.CartLoad;
import dev.casty.benchmarks.carts.CartNode;
import dev.casty.benchmarks.carts.CartOptions;
import dev.casty.benchmarks.fork.BackgroundLoad;
import dev.casty.benchmarks.fork.Database;
import dev.casty.benchmarks.page.NumberFormats;
import dev.casty.benchmarks.page.Results;
import dev.casty.benchmarks.page.Section;
import dev.casty.benchmarks.page.Table;
import dev.casty.benchmarks.subject.Deployment;
import dev.casty.benchmarks.subject.Findings;
import dev.casty.benchmarks.subject.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.commons.io.file.PathUtils;

/** Starts and warms up each subject's service once, and then alternates between them. A failed subject drops out. */
public final class HttpBenchmark {
    private static final List<Subject> DEFAULT_SUBJECTS =
            List.copyOf(EnumSet.complementOf(EnumSet.of(Subject.PEKKO_STATE, Subject.CASTY_REPLICAS)));

    private final CartOptions options;
    private final List<Subject> subjects;
    private final List<CartLoad> loads;
    private final Duration warmUpPerNode;
    private final Duration trial;
    private final Map<Subject, HttpService> running = new EnumMap<>(Subject.class);
    private final Map<CartLoad, Results<Subject>> results = new EnumMap<>(CartLoad.class);
    private final Findings findings = new Findings();

    public HttpBenchmark(CartOptions options) {
        this.options = options;
        subjects = options.subjects().isEmpty() ? DEFAULT_SUBJECTS : options.subjects();
        loads = options.loads().isEmpty() ? List.of(CartLoad.BUSY) : options.loads();
        warmUpPerNode = Duration.ofSeconds(options.quick() ? 1 : 80);
        trial = Duration.ofMillis(options.quick() ? 400 : 2_500);
        loads.forEach(load -> results.put(load, new Results<>(Subject.class)));
    }

    /** Runs the benchmark and returns its section of the results page. */
    public Section measure() throws IOException, SQLException {
        var folder = Files.createTempDirectory(Files.createDirectories(options.disk()), "casty-http");
        try (var database = Database.open(options.postgres())) {
            for (var subject : subjects) {
                attempt(subject, "the warm-up", () -> start(CartNode.deploy(subject, database, folder)));
            }
            for (int run = 0; run < options.runs(); run++) {
                var order = Subject.order(subjects, run);
                results.keySet().forEach(load -> order.forEach(subject -> search(subject, load)));
            }
            running.values().forEach(HttpService::close);
            Audit.runAll(
                    "http", running.values().stream().map(HttpService::audit).toList(), findings);
            var tables = new ArrayList<String>();
            results.forEach((load, each) -> tables.add(table(load, each).toString()));
            return findings.appendTo(String.join("\n", tables), Audit.VERIFIED);
        } finally {
            running.values().forEach(HttpService::close);
            PathUtils.deleteDirectory(folder);
        }
    }

    private void start(Deployment deployment) throws IOException, InterruptedException {
        var subject = deployment.subject();
        System.out.println(subject.id() + ": starting");
        var service = new HttpService(deployment, findings);
        running.put(subject, service);
        service.start();
        service.warmUp(loads, warmUpPerNode.multipliedBy(subject.nodes()));
    }

    private void search(Subject subject, CartLoad load) {
        var service = running.get(subject);
        var ofLoad = Objects.requireNonNull(results.get(load));
        if (service != null) {
            attempt(subject, "a trial", () -> {
                BackgroundLoad.awaitQuiet();
                var outcome = service.search(load, trial);
                System.out.println(subject.id() + " " + load + ": " + outcome);
                ofLoad.add(subject, outcome);
            });
        }
    }

    private void attempt(Subject subject, String name, Findings.Step step) {
        if (!findings.attempt(subject, name, step)) {
            Optional.ofNullable(running.remove(subject)).ifPresent(HttpService::close);
        }
    }

    private Table table(CartLoad load, Results<Subject> ofLoad) {
        var table = new Table(List.of(
                load.title(),
                "Requests per second with p99 under " + HttpService.MAX_P99.toMillis() + " ms",
                "p50 at that rate, ms",
                "p99 at that rate, ms",
                "Requests per second at saturation"));
        for (var subject : subjects) {
            table.row(List.of(
                    subject.title(),
                    ofLoad.compared(subject, subject.httpBaseline(), HttpService.SUSTAINED, NumberFormats::rate),
                    ofLoad.cell(subject, HttpService.P50, NumberFormats::millis),
                    ofLoad.cell(subject, HttpService.P99, NumberFormats::millis),
                    ofLoad.compared(subject, subject.httpBaseline(), HttpService.SATURATED, NumberFormats::rate)));
        }
        return table;
    }
}
