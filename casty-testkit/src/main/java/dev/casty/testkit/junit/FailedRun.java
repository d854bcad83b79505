package dev.casty.testkit.junit;

import dev.casty.testkit.TestRun;
import dev.casty.testkit.seeds.Seed;
import java.util.stream.Collectors;
import org.opentest4j.AssertionFailedError;

/** Adds the trace and the seed to a test's failure. The original exception is the cause of the result. */
final class FailedRun {
    private FailedRun() {}

    static AssertionError withTrace(Seed seed, Throwable failure, TestRun run) {
        return append(
                failure,
                "What happened, in virtual time:\n" + run.trace() + nondeterministicCalls(run) + "\n" + replay(seed));
    }

    /** For a run whose trace can't be read, because one of its threads may still be running. */
    static AssertionError withSeed(Seed seed, Throwable failure) {
        return append(failure, replay(seed));
    }

    static AssertionError notReproduced(SeedSearch.Failure failure, TestRun replay) {
        return append(
                failure.cause(),
                "This failure occurred with seed " + failure.seed() + ", but not when the run was repeated. The test"
                        + " depends on something that the seed doesn't control, such as state left by an earlier run,"
                        + " another thread or a random number.\n" + nondeterministicCalls(replay));
    }

    private static String replay(Seed seed) {
        return "Run this test again with -Dcasty.seed=" + seed + "\n";
    }

    private static String nondeterministicCalls(TestRun run) {
        var all = run.blindSpots().stream().map(each -> "    " + each + "\n").collect(Collectors.joining());
        return all.isEmpty() ? "" : "\nCalls that the simulation can't control:\n" + all;
    }

    /** Keeps the failure's stack trace, and its expected and actual values for the diff view of an IDE. */
    private static AssertionError append(Throwable failure, String details) {
        var message = messageOf(failure) + "\n\n" + details;
        var result = failure instanceof AssertionFailedError compared && compared.isExpectedDefined()
                ? new AssertionFailedError(message, compared.getExpected(), compared.getActual(), failure)
                : new AssertionFailedError(message, failure);
        result.setStackTrace(failure.getStackTrace());
        return result;
    }

    private static String messageOf(Throwable failure) {
        return failure instanceof AssertionError && failure.getMessage() != null
                ? failure.getMessage().strip()
                : failure.toString();
    }
}
