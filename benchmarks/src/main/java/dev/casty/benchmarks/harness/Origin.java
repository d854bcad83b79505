package dev.casty.benchmarks.harness;

import dev.casty.benchmarks.page.Machine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Where results come from.
 *
 * @param conditions the commit and the machine. Results with equal conditions may share a page without a remark
 */
record Origin(LocalDate date, String conditions) {
    static Origin of(Options options) throws InterruptedException {
        var checkout = Objects.requireNonNullElse(options.carts().classes(), Path.of("."));
        return new Origin(
                LocalDate.now(ZoneOffset.UTC),
                "at %s%s%s: %s"
                        .formatted(
                                commit(checkout),
                                options.carts().aot() && !options.parts().equals(List.of(Part.PAYMENTS))
                                        ? ", with an AOT cache"
                                        : "",
                                options.quick() ? ", **in a quick run, whose figures are meaningless**" : "",
                                Machine.describe()));
    }

    String markdown() {
        return "Measured on " + date + " " + conditions + ".\n";
    }

    /** Ignores changes to Markdown files and results, because a run itself modifies them. */
    private static String commit(Path checkout) throws InterruptedException {
        try {
            var changes = git(
                    checkout, "status", "--porcelain", "--", ":/", ":(top,exclude)*.md", ":(top,exclude)docs/results");
            return "commit `" + git(checkout, "rev-parse", "--short=8", "HEAD") + "`"
                    + (changes.isEmpty() ? "" : " with uncommitted changes");
        } catch (IOException _) {
            return "an unknown commit";
        }
    }

    private static String git(Path checkout, String... arguments) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of("git", "--no-optional-locks", "-C", checkout.toString()));
        command.addAll(List.of(arguments));
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (process.waitFor() != 0) {
            throw new IOException(output);
        }
        return output;
    }
}
