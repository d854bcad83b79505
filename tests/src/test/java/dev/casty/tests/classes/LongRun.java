package dev.casty.tests.classes;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;

/** Checks many generated actors and prints the counts. Exits with status 1 if it finds a violation. */
public final class LongRun {
    private static final int SHRUNK_VIOLATIONS = 3;
    private static final String USAGE = """
        usage: LongRun FIRST_SEED COUNT [FEATURE...]
        Every actor gets exactly the given features, if there are any:
        """;

    private LongRun() {}

    public static void main(String[] args) throws IOException {
        if (args.length < 2) {
            System.out.println(USAGE + Arrays.toString(Feature.values()));
            System.exit(2);
        }
        long first = Long.parseLong(args[0]);
        List<Feature> features =
                Arrays.stream(args).skip(2).map(Feature::valueOf).toList();
        var blueprints = LongStream.range(first, first + Long.parseLong(args[1]))
                .mapToObj(seed -> features.isEmpty() ? Blueprint.of(seed) : new Blueprint(seed, features))
                .toList();
        var scratch = Files.createTempDirectory("casty-classes");
        var checker = new Checker(scratch);
        var tally = new Tally();
        checker.check(blueprints, tally);
        for (var each : tally.violations) {
            System.out.println(each.summary() + ": "
                    + String.join(" | ", each.detail().lines().limit(2).toList()));
        }
        for (var each : tally.violations.stream().limit(SHRUNK_VIOLATIONS).toList()) {
            System.out.println("\n" + checker.shrink(each).report());
        }
        Files.delete(scratch);
        System.out.print(tally);
        System.exit(tally.violations.isEmpty() ? 0 : 1);
    }
}
