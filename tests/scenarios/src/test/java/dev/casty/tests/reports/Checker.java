package dev.casty.tests.reports;

import dev.casty.tests.reports.Runner.Finding;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;

/** Compiles programs in batches, and runs several at a time, because a run mostly waits. */
final class Checker {
    private static final int PROGRAMS_PER_COMPILATION = 25;
    private static final int CONCURRENT_RUNS = 6;

    private Checker() {}

    /** Calls the listeners from several threads. */
    static void check(List<Long> seeds, Path scratch, Tally tally, Consumer<Finding> onFailure) throws IOException {
        try (var server = new Server(scratch)) {
            for (int from = 0; from < seeds.size(); from += PROGRAMS_PER_COMPILATION) {
                var programs = seeds.stream()
                        .skip(from)
                        .limit(PROGRAMS_PER_COMPILATION)
                        .map(ProgramGenerator::generate)
                        .toList();
                try (var build = new Build(programs, scratch);
                        var threads = Executors.newFixedThreadPool(CONCURRENT_RUNS)) {
                    programs.stream()
                            .sorted(Comparator.comparing(each -> !each.setup().isCluster())) // the longest first
                            .map(each -> CompletableFuture.runAsync(
                                    () -> run(each, build, server, tally).ifPresent(onFailure), threads))
                            .toList()
                            .forEach(CompletableFuture::join);
                }
            }
        }
    }

    private static Optional<Finding> run(Program program, Build build, Server server, Tally tally) {
        var finding = Runner.run(program, build, server, tally);
        tally.count("runs: " + program.setup().configuration() + (finding.isEmpty() ? ", passed" : ", failed"));
        program.second().changes().forEach(each -> tally.count("changes " + each));
        finding.ifPresent(each -> tally.count("violations " + each.violation().kind));
        return finding;
    }

    /** Runs one program, and drops steps for as long as it still fails in the same way. */
    static Optional<Finding> minimize(long seed, Path scratch) throws IOException {
        var program = ProgramGenerator.generate(seed);
        try (var server = new Server(scratch);
                var build = new Build(List.of(program), scratch)) {
            Function<Program, Optional<Finding>> run = each -> Runner.run(each, build, server, new Tally());
            return run.apply(program).map(each -> minimize(each, run));
        }
    }

    private static Finding minimize(Finding original, Function<Program, Optional<Finding>> run) {
        var smallest = original;
        for (int at = original.program().steps().size() - 2; at >= 0; at--) {
            var steps = new ArrayList<>(smallest.program().steps());
            if (at < steps.size()) {
                steps.remove(at);
                smallest = run.apply(smallest.program().withSteps(steps))
                        .filter(each -> each.violation().kind == original.violation().kind)
                        .orElse(smallest);
            }
        }
        return smallest;
    }
}
