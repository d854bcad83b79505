package dev.casty.benchmarks.harness;

import dev.casty.benchmarks.fork.Folders;
import dev.casty.benchmarks.page.Machine;
import dev.casty.benchmarks.page.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Runs the benchmarks. Without options, it regenerates all results in {@code docs/performance.md}:
 *
 * <pre>
 * mvn -B -q -Pbenchmarks -pl benchmarks -am compile exec:exec
 * mvn -B -q -Pbenchmarks -pl benchmarks -am compile exec:exec "-Dbenchmark=--part carts --subject casty,upsert"
 * </pre>
 *
 * <p>Each {@link Part} is printed and saved as soon as it ends, and a failed part doesn't stop the others. See
 * {@link Arguments} for the options, and {@code docs/decisions/benchmark-method.md} for the method.
 */
public final class Harness {
    private Harness() {}

    /** Runs the benchmarks that the {@link Options} select. Exits with status 1 if any measurement has failed. */
    public static void main(String[] args) throws IOException, InterruptedException {
        Locale.setDefault(Locale.ROOT);
        Options options;
        try {
            options = Options.read(args);
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage() + "\n" + Arguments.usage());
            System.exit(2);
            return;
        }
        var failed = run(options);
        if (!failed.isEmpty()) {
            System.out.println("Some measurements failed. Repeat them with --part " + String.join(",", failed));
            System.exit(1);
        }
    }

    private static List<String> run(Options options) throws IOException, InterruptedException {
        var origin = Origin.of(options);
        System.out.println(origin.markdown());
        var page = options.output() == null ? null : new Page(options.output());
        if (page != null) {
            page.prepare(options.parts(), origin);
        }
        var failed = new ArrayList<String>();
        for (var part : options.parts()) {
            var section = measure(part, options);
            Files.writeString(
                    Folders.output().resolve(part.id() + ".md"), section.markdown() + "\n" + origin.markdown());
            if (page != null) {
                page.write(part, section.markdown(), origin);
                System.out.println("Written to " + page.file());
            }
            if (!section.csv().isEmpty()) {
                var folder = page == null
                        ? Folders.output()
                        : Files.createDirectories(page.file().resolveSibling("results"));
                System.out.println(
                        "Details are in " + Files.writeString(folder.resolve(part.id() + ".csv"), section.csv()));
            }
            if (section.failures() > 0) {
                failed.add(part.id());
            }
        }
        return failed;
    }

    private static Section measure(Part part, Options options) throws InterruptedException {
        System.out.println("== " + part.id() + ": starting at a load average of " + Machine.load());
        long startNanos = System.nanoTime();
        Section section;
        try {
            section = part.measure(options);
        } catch (IOException | SQLException | RuntimeException | LinkageError e) {
            e.printStackTrace(System.out);
            section = new Section("No results.\n", 1);
        }
        if (section.failures() > 0) {
            var remark = "\n**Failed measurements: " + section.failures() + ".**\n";
            section = new Section(section.markdown() + remark, section.failures(), section.csv());
        }
        long seconds = Duration.ofNanos(System.nanoTime() - startNanos).toSeconds();
        System.out.printf(
                "%n%s%n== %s: %d s, %d failures%n", section.markdown(), part.id(), seconds, section.failures());
        return section;
    }
}
