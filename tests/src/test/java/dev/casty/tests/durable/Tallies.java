package dev.casty.tests.durable;

import dev.casty.ActorSystem;
import dev.casty.journal.FileJournal;
import dev.casty.tests.patience.PatientSystem;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/**
 * A process that increments many counters and transfers coins between purses until it is killed. It prints each
 * acknowledged operation as {@code actor number} or {@code from to number}.
 */
final class Tallies {
    static final int ACTORS = 120;
    static final int PURSES = 40;
    private static final int THREADS = 4;
    private static final int SEGMENT = 64 << 10;

    private Tallies() {}

    static ActorSystem open(Path directory) {
        // Use small segments, so that there are many and old ones are deleted during the run.
        return PatientSystem.builder()
                .journal(FileJournal.at(directory).segmentBytes(SEGMENT))
                .build();
    }

    /** The test parses the standard output, so the log must go elsewhere. */
    private static final PrintStream ACKNOWLEDGMENTS = System.out;

    public static void main(String[] args) {
        System.setOut(System.err);
        var system = open(Path.of(args[0]));
        for (int thread = 0; thread < THREADS; thread++) {
            int first = thread;
            Thread.ofPlatform().start(() -> countForever(system, first));
            Thread.ofPlatform().start(() -> transferForever(system, first));
        }
    }

    static TallyRef tally(ActorSystem system, int number) {
        return system.actor("tally-" + number, TallyRef.spec());
    }

    /** Gives some actors a state that spans several records, and occasionally two segments. */
    static int copies(int actor) {
        return actor % 40 == 0 ? SEGMENT / 8 : 0;
    }

    static PurseRef purse(ActorSystem system, int number) {
        return system.actor("purse-" + number, PurseRef.spec());
    }

    /** Returns the purses that receive coins from the given one. */
    static int[] receivers(int from) {
        return new int[] {(from + 1) % PURSES, (from + 7) % PURSES};
    }

    private static void countForever(ActorSystem system, int first) {
        var next = new int[ACTORS];
        for (int actor = first; actor < ACTORS; actor += THREADS) {
            next[actor] = tally(system, actor).ask(new Tally.State()).count() + 1;
        }
        while (true) {
            // Ask all actors at once, so that many writes are in flight when the process is killed.
            CompletableFuture<?>[] answers = new CompletableFuture<?>[ACTORS];
            for (int actor = first; actor < ACTORS; actor += THREADS) {
                answers[actor] = tally(system, actor).askAsync(new Tally.Add(next[actor], copies(actor)));
            }
            for (int actor = first; actor < ACTORS; actor += THREADS) {
                answers[actor].join();
                ACKNOWLEDGMENTS.println(actor + " " + next[actor]);
                next[actor]++;
            }
        }
    }

    private static void transferForever(ActorSystem system, int first) {
        while (true) {
            for (int from = first; from < PURSES; from += THREADS) {
                var given = purse(system, from).ask(new Purse.Look()).given();
                for (int to : receivers(from)) {
                    int number = given.getOrDefault("purse-" + to, 0) + 1;
                    var coin = new Purse.Hand(number, "purse-" + from, "purse-" + to, purse(system, to));
                    ACKNOWLEDGMENTS.println(
                            from + " " + to + " " + purse(system, from).ask(coin));
                }
            }
        }
    }
}
