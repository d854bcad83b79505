package dev.casty.tests.workflows;

import dev.casty.tests.classes.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashSet;

/** Checks many generated sagas and prints the counts. Exits with status 1 if it finds a violation. */
public final class LongRun {
    private LongRun() {}

    public static void main(String[] args) throws IOException {
        if (args.length != 2) {
            System.out.println("usage: LongRun FIRST_SEED CLASSES");
            System.exit(2);
        }
        var scratch = Files.createTempDirectory("casty-sagas");
        int classes = Integer.parseInt(args[1]);
        var kinds = new HashSet<Violation.Kind>();
        // Only the first finding of each kind is printed in full, unless a single class is replayed.
        var tally = new Tally(
                each -> System.out.println(kinds.add(each.kind()) || classes == 1 ? each.report() : each.headline()));
        Checker.check(Long.parseLong(args[0]), classes, scratch, tally);
        Scratch.delete(scratch);
        System.out.print(tally);
        System.exit(tally.findings.isEmpty() ? 0 : 1);
    }
}
