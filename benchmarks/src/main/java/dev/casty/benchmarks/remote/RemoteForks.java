package dev.casty.benchmarks.remote;

import dev.casty.benchmarks.fork.ForkedJvm;
import dev.casty.benchmarks.fork.Outcome;
import dev.casty.benchmarks.fork.Plan;
import dev.casty.benchmarks.page.NumberFormats;
import dev.casty.benchmarks.page.Results;
import dev.casty.benchmarks.page.Section;
import dev.casty.benchmarks.page.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleFunction;

/** Runs the remote messaging benchmarks, interleaving the subjects over several forks that each start a second JVM. */
public final class RemoteForks {
    /** The target for ask latency, relative to an echo. */
    private static final double MAX_LATENCY_RATIO = 1.5;
    /** The target for ask throughput, relative to echoes. */
    private static final double MIN_RATE_RATIO = 0.33;
    /** The target number of sends per second. */
    private static final double MIN_TELL_RATE = 2_000_000;
    /** The target number of acknowledged changes per second. */
    private static final double MIN_REPLICATED_RATE = 100_000;

    private static final List<RemoteSubject> ONE =
            List.of(RemoteSubject.CASTY_ONE, RemoteSubject.ECHO_ONE, RemoteSubject.ARTERY_ONE);
    private static final List<RemoteSubject> WINDOW =
            List.of(RemoteSubject.CASTY_WINDOW, RemoteSubject.ECHO_WINDOW, RemoteSubject.ARTERY_WINDOW);
    private static final List<RemoteSubject> REPLICATED_ONE =
            List.of(RemoteSubject.REPLICAS_ONE, RemoteSubject.CASTY_ONE);
    private static final List<RemoteSubject> REPLICATED_WINDOW =
            List.of(RemoteSubject.REPLICAS_WINDOW, RemoteSubject.CASTY_WINDOW);
    private static final List<RemoteSubject> TELLS = List.of(RemoteSubject.CASTY_TELLS, RemoteSubject.ARTERY_TELLS);

    private final Plan plan;
    private final Results<RemoteSubject> results = new Results<>(RemoteSubject.class);

    public RemoteForks(Plan plan) {
        this.plan = plan;
    }

    /** Runs the benchmarks and returns their section of the results page. */
    public Section measure() throws IOException, InterruptedException {
        for (int fork = 1; fork <= plan.forks(); fork++) {
            for (var subject : RemoteSubject.values()) {
                run(subject, fork);
            }
        }
        return new Section(markdown(), results.failures());
    }

    private void run(RemoteSubject subject, int number) throws IOException, InterruptedException {
        var arguments = new ArrayList<>(List.of(subject.name(), plan.heap()));
        arguments.addAll(plan.timing().toArguments());
        var jvm = new ForkedJvm(
                "remote-" + subject.id() + "-" + number,
                List.of("-Xmx" + plan.heap()),
                RemoteMeasurement.class,
                arguments,
                plan.timeout());
        var outcome = jvm.run();
        System.out.println(jvm.name() + ": "
                + switch (outcome) {
                    case Outcome.Measured measured -> NumberFormats.rate(measured.value());
                    case Outcome.Failed failed -> failed.reason();
                });
        results.add(subject, outcome);
    }

    private String markdown() {
        return """
            ## Messages to another process

            Two JVMs of one machine, over loopback: median (least to most) of the forks; ratios are of medians.

            %s
            %s
            %s
            An ask that changes a replicated actor is answered when two of three nodes, each a JVM of its own, have the change in memory.

            %s
            %s\
            """.formatted(
                        table(
                                "one ask in flight",
                                "at most " + NumberFormats.ratio(MAX_LATENCY_RATIO),
                                "microseconds",
                                ONE,
                                RemoteSubject.MICROS,
                                NumberFormats::digits),
                        table(
                                Traffic.IN_FLIGHT + " asks in flight",
                                "at least " + NumberFormats.ratio(MIN_RATE_RATIO),
                                "a second",
                                WINDOW,
                                RemoteSubject.RATE,
                                NumberFormats::rate),
                        table(
                                "tells of " + Traffic.TELL_BYTES + " bytes",
                                "at least " + NumberFormats.rate(MIN_TELL_RATE),
                                "a second",
                                TELLS,
                                RemoteSubject.RATE,
                                NumberFormats::rate),
                        table(
                                "one replicated ask in flight",
                                "",
                                "microseconds",
                                REPLICATED_ONE,
                                RemoteSubject.MICROS,
                                NumberFormats::digits),
                        table(
                                Traffic.IN_FLIGHT + " replicated asks in flight",
                                "at least " + NumberFormats.rate(MIN_REPLICATED_RATE),
                                "a second",
                                REPLICATED_WINDOW,
                                RemoteSubject.RATE,
                                NumberFormats::rate));
    }

    private Table table(
            String title,
            String target,
            String unit,
            List<RemoteSubject> subjects,
            String reading,
            DoubleFunction<String> figure) {
        var table =
                new Table(List.of(title, "aim", "ratio to " + subjects.get(1).title(), unit));
        for (var subject : subjects) {
            table.row(List.of(
                    subject.title(),
                    subject.equals(subjects.getFirst()) ? target : "",
                    results.ratio(subject, subjects.get(1), reading),
                    results.cell(subject, reading, figure)));
        }
        return table;
    }
}
