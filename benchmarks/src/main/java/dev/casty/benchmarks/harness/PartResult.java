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
record PartResult(String markdown, int failures) {
    /** Measures a part, which may take half an hour. */
    static PartResult of(Part part, Options options) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        var section = part.measure(options);
        var elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
        return new PartResult(section.markdown() + "\n" + origin(part, options, section, elapsed), section.failures());
    }

    private static String origin(Part part, Options options, Section section, Duration elapsed) {
        return "%sMeasured on %s (UTC) in %d minutes%s: %s. Load average at the end: %s.%s\n"
                .formatted(
                        options.quick() ? "**A quick run: it shows what runs, not how fast.** " : "",
                        LocalDate.now(ZoneOffset.UTC),
                        elapsed.plusSeconds(30).toMinutes(),
                        part.repeated(options.plan()),
                        Machine.describe(),
                        Machine.load(),
                        section.failures() == 0 ? "" : " Forks that hung or failed: " + section.failures() + ".");
    }
}
