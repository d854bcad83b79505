package dev.casty.benchmarks.harness;

import dev.casty.benchmarks.page.Machine;
import dev.casty.benchmarks.page.Section;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;

/**
 * The result of measuring one {@link Part}.
 *
 * @param markdown the part's section of the page, whose last line states when, where and how often it was measured
 * @param failures the number of forks that produced no result
 */
record Measured(String markdown, int failures) {
    /** Measures a part, which may take half an hour. */
    static Measured of(Part part, Options options) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        var section = part.measure(options);
        var took = Duration.ofNanos(System.nanoTime() - begin);
        return new Measured(section.markdown() + "\n" + origin(part, options, section, took), section.failures());
    }

    private static String origin(Part part, Options options, Section section, Duration took) {
        return "%sMeasured on %s (UTC) in %d minutes%s: %s. Load average at the end: %s.%s\n"
                .formatted(
                        options.quick() ? "**A quick run: it shows what runs, not how fast.** " : "",
                        LocalDate.now(ZoneOffset.UTC),
                        took.plusSeconds(30).toMinutes(),
                        part.repeated(options.plan()),
                        Machine.describe(),
                        Machine.load(),
                        section.failures() == 0 ? "" : " Forks that hung or failed: " + section.failures() + ".");
    }
}
