package dev.casty.tests.guarantees.program;

import static dev.casty.tests.guarantees.program.Storage.DATABASE;
import static dev.casty.tests.guarantees.program.Storage.FILE;
import static dev.casty.tests.guarantees.program.Storage.HANDOVER;
import static dev.casty.tests.guarantees.program.Storage.MEMORY;
import static dev.casty.tests.guarantees.program.Storage.REPLICAS;
import static dev.casty.tests.guarantees.program.Storage.SHARED;

import java.util.Set;

/** A fault that a program injects, with the kinds of storage that it applies to. */
public enum Fault {
    /** Kills a node. A single node restarts at once, a cluster node when the fault ends. */
    CRASH(Storage.values()),
    /** Like {@link #CRASH}, with a graceful shutdown. */
    RESTART(Storage.values()),
    /** Kills and restarts all nodes. */
    CRASH_ALL(REPLICAS, SHARED),
    JOIN(REPLICAS, SHARED),
    /** Removes a node permanently, after adding one if fewer than three would remain. */
    LEAVE(REPLICAS, SHARED),
    PARTITION(REPLICAS, SHARED),
    /** Drops, duplicates and reorders network frames. */
    BAD_NETWORK(REPLICAS, SHARED),
    FULL_DISK(MEMORY, FILE, DATABASE, REPLICAS),
    SLOW_DISK(Storage.values()),
    DATABASE_OUTAGE(SHARED, HANDOVER),
    /** Cuts one node off from the database. */
    DATABASE_CUT(SHARED, HANDOVER),
    /** Delays a fifth of the database's commits until the fault ends, so that they arrive after a failover. */
    LATE_COMMITS(SHARED),
    /** Stalls one node, as a long garbage collection does. */
    PAUSE(REPLICAS, SHARED),
    /** When the fault ends, the database loses all commits since its start while the nodes keep running. */
    LOST_COMMITS(SHARED),
    /** Takes a backup at the start and restores it at the end, with all nodes killed each time. */
    RESTORE(MEMORY, FILE, REPLICAS, SHARED),
    /** Like {@link #RESTORE}, for the state of one actor. */
    IMPORT(MEMORY, FILE),
    /** Sets the wall clock forward or back, and corrects it at the end. */
    CLOCK_JUMP(MEMORY, FILE, DATABASE, REPLICAS, SHARED),
    EXTERNAL_OUTAGE(Storage.values());

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable
    private final Set<Storage> storages;

    Fault(Storage... storages) {
        this.storages = Set.of(storages);
    }

    public boolean appliesTo(Storage storage) {
        return storages.contains(storage);
    }

    /** Whether the storage goes back in time when this fault ends. */
    public boolean rewinds() {
        return this == LOST_COMMITS || this == RESTORE || this == IMPORT;
    }
}
