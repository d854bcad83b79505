package dev.casty.testkit.scheduler;

import java.util.Arrays;
import java.util.stream.Collectors;

/** Builds the error message for a thread that uses a simulation without belonging to it. */
final class ForeignThreadReport {
    private static final int MAX_FRAMES = 12;

    private ForeignThreadReport() {}

    static String describe(Thread thread) {
        return "The thread '" + thread.getName()
                + "' is not part of the simulation: only the thread that created it and its actors may use it, because"
                + " virtual time can't wait for other threads. Replace the code that runs there with a fake. The"
                + " thread's stack:"
                + Arrays.stream(thread.getStackTrace())
                        .filter(each -> !each.getClassName().startsWith("dev.casty.testkit.")
                                && !each.getClassName().startsWith("java.lang.Thread"))
                        .limit(MAX_FRAMES)
                        .map(each -> "\n    at " + each)
                        .collect(Collectors.joining());
    }
}
