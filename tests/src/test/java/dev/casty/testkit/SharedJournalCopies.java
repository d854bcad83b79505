package dev.casty.testkit;

import java.time.Duration;
import java.util.function.Consumer;

/** Passes the contents of a shared journal from one simulation to the next, as a crash leaves them. */
public final class SharedJournalCopies {
    private SharedJournalCopies() {}

    /** Runs a single process on a copy of the journal. */
    public static SharedMemoryJournal runProcess(
            long seed, SharedMemoryJournal journal, Duration clockAhead, Consumer<Simulation> test) {
        var used = journal.copy();
        var left = new SharedMemoryJournal();
        Simulation.run(seed, used, simulation -> {
            simulation.setClock(clockAhead);
            test.accept(simulation);
            left.replaceContents(used);
        });
        return left;
    }

    /** Runs a cluster of three nodes on a copy of the journal. */
    public static SharedMemoryJournal runCluster(
            long seed, SharedMemoryJournal journal, Duration clockAhead, Consumer<ClusterSimulation> test) {
        return ClusterSimulation.runOnCopy(seed, 3, journal, clockAhead, test);
    }
}
