package dev.casty.benchmarks.services;

import dev.casty.benchmarks.fork.Folders;
import dev.casty.benchmarks.fork.ForkedJvm;
import dev.casty.benchmarks.fork.Outcome;
import dev.casty.benchmarks.fork.Plan;
import dev.casty.benchmarks.page.NumberFormats;
import dev.casty.benchmarks.page.Results;
import dev.casty.benchmarks.page.Section;
import dev.casty.benchmarks.page.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs each {@link ServiceSubject} in its own JVMs, and formats the results.
 *
 * @param disk a folder on the disk for the file journals
 */
public record ServiceForks(Plan plan, Path disk) {
    /** Measures all subjects. */
    public Section measure() throws IOException, InterruptedException {
        var results = new Results<>(ServiceSubject.class);
        for (int fork = 1; fork <= plan.forks(); fork++) {
            for (var subject : ServiceSubject.values()) {
                var name = subject + "-" + fork;
                var outcome = run(subject, name);
                System.out.println(name + ": "
                        + (outcome instanceof Outcome.Measured measured
                                ? NumberFormats.ratio(measured.value())
                                : outcome));
                results.add(subject, outcome);
            }
        }
        return new Section(markdown(results), results.failures());
    }

    private Outcome run(ServiceSubject subject, String name) throws IOException, InterruptedException {
        var folder = Files.createTempDirectory(disk, "casty-services");
        try {
            var arguments = new ArrayList<>(List.of(subject.name(), folder.toString()));
            arguments.addAll(plan.flat().toArguments());
            return new ForkedJvm(
                            name, List.of("-Xmx" + plan.heap()), ServiceSubject.class, arguments, Plan.FULL.timeout())
                    .run();
        } finally {
            Folders.delete(folder);
        }
    }

    private static String markdown(Results<ServiceSubject> results) {
        var table = new Table(List.of("operation", "cost", "baseline", "its cost", "ratio", "target"));
        for (var each : ServiceSubject.values()) {
            table.row(List.of(
                    each.title,
                    results.cell(each, AlternatingRounds.SUBJECT, each::format),
                    each.baseline,
                    results.cell(each, AlternatingRounds.BASELINE, each::format),
                    results.cell(each, AlternatingRounds.RATIO, NumberFormats::ratio),
                    each.target));
        }
        return """
            ## Keys, calls and events

            Each operation alternates with its baseline in one JVM, and the ratio is the median over adjacent rounds; lower is
            better. Changes, asks and calls use a file journal. With one in flight they mostly wait for the disk, and with 512
            in flight to 64 actors they show the CPU cost. The cost of readers is the traffic of the emitter's node.

            A saga step in Casty is a call that also commits a change of its receiver. A step in DBOS, which has its default
            settings, only records its result. Casty closes a saga's channels 10 to 20 s later, during the rounds of both.

            """ + table;
    }
}
