package dev.casty.tests.guarantees.execution;

import dev.casty.journal.Journal;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.storage.commit.Commit;

/** Receives what a simulated run stores. */
public interface JournalObserver {
    /** Receives the journal of a single node without a database, before each start of the node. */
    default void opened(OpenJournal journal) {}

    /** Receives each commit of a single node without a database. The contents are sealed. */
    default void committed(Commit commit) {}

    /** Receives the database, or the journal of each node of a cluster, after the run. */
    default void ended(Journal journal) {}
}
