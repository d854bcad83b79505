package dev.casty.tests.stored.reader;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Executors;

/** The entry point of a program. A pass, such as {@code read}, is what one process does with each of its journals. */
public final class Passes {
    /** The journals that are open at a time. */
    private static final int THREADS = 4;

    private Passes() {}

    @FunctionalInterface
    public interface Pass {
        void run(StoredJournal journal) throws Exception;
    }

    /**
     * Runs one of the passes, and ends the process like a kill.
     *
     * @param args the name of the pass, the release's data folder, and the name and place of each journal
     */
    public static void run(String[] args, Map<String, Pass> passes) {
        var pass = passes.get(args[0]);
        try (var threads = Executors.newFixedThreadPool(THREADS)) {
            for (int i = 2; i < args.length; i += 2) {
                var journal = new StoredJournal(args[i], args[i + 1], Path.of(args[1]));
                threads.execute(() -> Check.part(args[0] + " " + journal.name(), () -> pass.run(journal)));
            }
        }
        Check.halt();
    }
}
