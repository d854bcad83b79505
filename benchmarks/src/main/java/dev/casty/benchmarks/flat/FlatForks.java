package dev.casty.benchmarks.flat;

import dev.casty.benchmarks.dispatch.WideProtocol;
import dev.casty.benchmarks.fork.ForkResults;
import dev.casty.benchmarks.fork.ForkedJvm;
import dev.casty.benchmarks.fork.Outcome;
import dev.casty.benchmarks.fork.Plan;
import dev.casty.benchmarks.page.NumberFormats;
import dev.casty.benchmarks.page.Section;
import dev.casty.benchmarks.page.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Runs the benchmarks of costs that must not grow with scale, interleaved over several forks. */
public final class FlatForks {
    private final Plan plan;
    private final Map<FlatCost, ForkResults> results = new EnumMap<>(FlatCost.class);

    public FlatForks(Plan plan) {
        this.plan = plan;
        for (var cost : FlatCost.values()) {
            results.put(cost, new ForkResults());
        }
    }

    /** Runs the benchmarks and returns their section of the results page. */
    public Section measure() throws IOException, InterruptedException {
        var folder = Files.createDirectories(Path.of("target", "protocols")).toAbsolutePath();
        for (int size : FlatCost.PROTOCOLS) {
            WideProtocol.compile(folder, size);
        }
        for (int fork = 1; fork <= plan.forks(); fork++) {
            for (var entry : results.entrySet()) {
                run(entry.getKey(), entry.getValue(), fork, folder);
            }
        }
        return new Section(
                markdown(),
                results.values().stream().mapToInt(ForkResults::failed).sum());
    }

    private void run(FlatCost cost, ForkResults forks, int number, Path folder)
            throws IOException, InterruptedException {
        var arguments = new ArrayList<>(List.of(cost.name(), folder.toString()));
        arguments.addAll(plan.flat().toArguments());
        var outcome = new ForkedJvm(
                        "flat-" + cost.id() + "-" + number,
                        List.of("-Xmx" + plan.heap()),
                        FlatMeasurement.class,
                        arguments,
                        plan.timeout())
                .run();
        forks.add(outcome);
        System.out.println("flat " + cost.id() + " fork " + number + ": "
                + switch (outcome) {
                    case Outcome.Measured measured -> NumberFormats.rate(measured.value()) + " messages/s";
                    case Outcome.Failed failed -> failed.reason();
                });
    }

    private String markdown() {
        var table = new Table(List.of("receivers", "ratio to the smallest case", "messages per second"));
        results.forEach((cost, forks) -> {
            var rates = forks.of(FlatMeasurement.RATE);
            table.row(List.of(
                    cost.title(),
                    ratio(cost),
                    rates.isEmpty() ? "hung or failed" : NumberFormats.spread(rates, NumberFormats::rate)));
        });
        return """
            ## Flat cost

            One platform thread sends preallocated messages. The figures are medians and ranges.

            %s\
            """.formatted(table);
    }

    private String ratio(FlatCost cost) {
        var own = results.getOrDefault(cost, new ForkResults()).of(FlatMeasurement.RATE);
        var base = results.getOrDefault(cost.base(), new ForkResults()).of(FlatMeasurement.RATE);
        return own.isEmpty() || base.isEmpty() ? "" : NumberFormats.ratio(own.median() / base.median());
    }
}
