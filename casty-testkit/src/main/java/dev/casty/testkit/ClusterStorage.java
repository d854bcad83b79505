package dev.casty.testkit;

import dev.casty.cluster.authority.Authority;
import dev.casty.journal.Journal;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.scheduler.SimulationScheduler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The disks and databases of a simulated cluster, and their backups. Nodes are identified by their numbers. */
final class ClusterStorage {
    /** Where state is stored, and how its ownership is coordinated. */
    enum Kind {
        /** Each node has a journal, and some of them are founders. */
        OWN_JOURNALS,
        /** Each node has a journal, and a database is the authority. */
        OWN_JOURNALS_AND_AUTHORITY,
        /** The database is both the journal and the authority. */
        SHARED_JOURNAL
    }

    private final Kind kind;
    private final SimulationScheduler scheduler;
    private final List<SimulatedDisk> disks = new ArrayList<>();
    private final Map<Integer, SimulatedDisk> backups = new HashMap<>();
    /** Null if the nodes have neither a shared journal nor an external authority. */
    private final @Nullable SimulatedDatabase database;

    /** The databases of the nodes that run on a copy. */
    private final Map<Integer, SimulatedDatabase> databaseCopies = new HashMap<>();

    private IntFunction<Journal> journals = _ -> new MemoryJournal();

    ClusterStorage(Kind kind, SimulationScheduler scheduler, SplittableRandom random) {
        this.kind = kind;
        this.scheduler = scheduler;
        database = kind == Kind.OWN_JOURNALS ? null : new SimulatedDatabase(scheduler, random.split());
    }

    /** Sets the source of the journal on each new disk, by node. */
    void useJournals(IntFunction<Journal> source) {
        journals = source;
    }

    /** Adds an empty disk for the next node. */
    void addDisk() {
        disks.add(new SimulatedDisk(scheduler, journals.apply(disks.size())));
    }

    SimulatedDisk disk(int node) {
        return disks.get(node);
    }

    Journal journalOf(int node) {
        return kind == Kind.SHARED_JOURNAL
                ? databaseCopies.getOrDefault(node, database()).journalOf(node)
                : disk(node);
    }

    /** Opens a node's connection to the external authority, if the cluster has one. */
    Optional<Authority> openAuthority(int node) {
        return kind == Kind.OWN_JOURNALS_AND_AUTHORITY
                ? Optional.of(Authority.in(database().journalOf(node).openShared()))
                : Optional.empty();
    }

    void erase(int node) {
        disks.set(node, new SimulatedDisk(scheduler, journals.apply(node)));
    }

    void backUp(int node) {
        backups.put(node, disk(node).copy());
    }

    void restore(int node) {
        var backup = backups.get(node);
        if (backup == null) {
            throw new IllegalStateException("node " + node + " has no backup: call keepJournal(" + node + ") first");
        }
        disks.set(node, backup.copy());
    }

    void copySharedJournalFor(int node) {
        databaseCopies.put(node, sharedJournal().copy());
    }

    boolean hasDatabase() {
        return database != null;
    }

    SimulatedDatabase sharedJournal() {
        if (kind != Kind.SHARED_JOURNAL) {
            throw new IllegalStateException(
                    "the nodes don't share a journal: use ClusterSimulation.runWithSharedJournal");
        }
        return database();
    }

    SimulatedDatabase database() {
        if (database == null) {
            throw new IllegalStateException(
                    "this simulation has no database: use ClusterSimulation.runWithSharedJournal or runWithAuthority");
        }
        return database;
    }
}
