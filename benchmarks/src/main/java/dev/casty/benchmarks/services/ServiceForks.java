package dev.casty.benchmarks.services;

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
import org.apache.commons.io.file.PathUtils;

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
                System.out.println(name + ": " + outcome);
                results.add(subject, outcome);
            }
        }
        return Section.summarizing(table(results), results.failures());
    }

    private Outcome run(ServiceSubject subject, String name) throws IOException, InterruptedException {
        var folder = Files.createTempDirectory(disk, "casty-services");
        try {
            var arguments =
                    new ArrayList<>(List.of(subject.name(), folder.toString(), Integer.toString(plan.changes())));
            arguments.addAll(plan.timing().toArguments());
            return new ForkedJvm(
                            name,
                            List.of("-Xmx" + plan.heap()),
                            ServiceSubject.class,
                            arguments,
                            Plan.FULL.timeout().multipliedBy(3))
                    .run();
        } finally {
            PathUtils.deleteDirectory(folder);
        }
    }

    private static Table table(Results<ServiceSubject> results) {
        var table = new Table(List.of("Operation", "Unit", "Cost", "Baseline", "Baseline's cost", "Ratio"));
        for (var each : ServiceSubject.values()) {
            table.row(List.of(
                    each.title,
                    each.unit,
                    results.cell(each, AlternatingRounds.SUBJECT, each::format),
                    each.baseline,
                    results.cell(each, AlternatingRounds.BASELINE, each::format),
                    results.cell(each, AlternatingRounds.RATIO, NumberFormats::ratio)));
        }
        return table;
    }
}
