package dev.casty.tests.deployments;

import dev.casty.tests.classes.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashSet;

/** Checks many generated changes and prints the counts. Exits with status 1 if it finds a violation. */
public final class LongRun {
    private LongRun() {}

    public static void main(String[] args) throws IOException {
        if (args.length != 2 && !(args.length == 3 && args[2].equals("hurry"))) {
            System.out.println("usage: LongRun FIRST_SEED CHANGES [hurry]");
            System.exit(2);
        }
        var scratch = Files.createTempDirectory("casty-changes");
        var reported = new HashSet<String>();
        // Only the first finding of each kind and place is printed in full.
        var tally = new Tally(
                each -> System.out.println(reported.add(each.kind() + each.place()) ? each.report() : each.headline()));
        Checker.check(Long.parseLong(args[0]), Integer.parseInt(args[1]), args.length == 2, scratch, tally);
        Scratch.delete(scratch);
        System.out.print(tally);
        System.exit(tally.findings.isEmpty() ? 0 : 1);
    }
}
