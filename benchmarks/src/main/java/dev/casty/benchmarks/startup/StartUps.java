package dev.casty.benchmarks.startup;

import dev.casty.benchmarks.fork.Plan;
import dev.casty.benchmarks.fork.Spread;
import dev.casty.benchmarks.page.NumberFormats;
import dev.casty.benchmarks.page.Section;
import dev.casty.benchmarks.page.Table;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Runs the startup benchmark, starting every program once per round. */
public final class StartUps {
    /** The target for the time that Casty adds to an empty {@code main}. */
    private static final int TARGET_MILLIS = 150;

    private final int rounds;
    private final Map<Program, StartUpTimes> times = new EnumMap<>(Program.class);
    private int failures;

    public StartUps(Plan plan) {
        rounds = plan.starts();
    }

    /** Runs the benchmarks and returns their section of the results page. */
    public Section measure() throws IOException, InterruptedException {
        // Round 0 only warms the page cache.
        for (int round = 0; round <= rounds; round++) {
            try {
                var starts = startAll();
                if (round > 0) {
                    starts.forEach((program, start) -> times.computeIfAbsent(program, p -> new StartUpTimes())
                            .add(start, starts));
                }
            } catch (IllegalStateException e) {
                System.out.println("start-up: " + e.getMessage());
                failures++;
            }
        }
        System.out.println("start-up: measured");
        return new Section(markdown(), failures);
    }

    private static Map<Program, StartUp> startAll() throws IOException, InterruptedException {
        var starts = new EnumMap<Program, StartUp>(Program.class);
        for (var program : Program.values()) {
            starts.put(program, StartUp.of(program));
        }
        return starts;
    }

    private String markdown() {
        var table = new Table(
                List.of("program", "first reply", "added to printing a line", "exit", "added to an empty `main`"));
        times.forEach((program, of) -> {
            boolean base = program == Program.EMPTY || program == Program.LINE;
            table.row(List.of(
                    program.title(),
                    program == Program.EMPTY ? "" : cell(of.answer()),
                    base ? "" : cell(of.answerOverhead()),
                    cell(of.end()),
                    base ? "" : cell(of.endOverhead())));
        });
        return """
            ## Startup

            Milliseconds from launching a JVM until it prints an actor's first reply, and until it exits: medians and ranges
            of %d alternating starts. Casty's target is to add at most %d ms to an empty `main`.

            %s\
            """.formatted(rounds, TARGET_MILLIS, table);
    }

    private static String cell(Spread millis) {
        return NumberFormats.spread(millis, NumberFormats::whole);
    }
}
