package dev.casty.tests.reports;

import dev.casty.tests.classes.Scratch;
import dev.casty.tests.reports.Runner.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;

/** Checks many generated programs and prints the counts, or minimizes one. Exits with status 1 if it finds a violation. */
public final class LongRun {
    private LongRun() {}

    public static void main(String[] args) throws IOException {
        if (args.length == 0 || args.length > 2) {
            System.out.println("usage: LongRun FIRST_SEED RUNS, or LongRun SEED to minimize a failure");
            System.exit(2);
        }
        var scratch = Files.createTempDirectory("casty-reports");
        long first = Long.parseLong(args[0]);
        var findings = new ConcurrentLinkedQueue<Finding>();
        if (args.length == 1) {
            Checker.minimize(first, scratch).ifPresent(findings::add);
            findings.forEach(each -> System.out.println(each.sources() + each.report()));
        } else {
            var tally = new Tally();
            Checker.check(
                    LongStream.range(first, first + Long.parseLong(args[1]))
                            .boxed()
                            .toList(),
                    scratch,
                    tally,
                    each -> System.out.println("seed " + each.seed() + " passed"),
                    each -> {
                        findings.add(each);
                        System.out.println(each.report());
                    });
            System.out.print(tally);
        }
        Scratch.delete(scratch);
        System.exit(findings.isEmpty() ? 0 : 1);
    }
}
