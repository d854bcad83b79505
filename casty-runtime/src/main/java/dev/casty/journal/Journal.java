package dev.casty.journal;

/**
 * The storage for the state of durable actors. A {@code Journal} only describes the storage, and performs no I/O until
 * {@link #open} is called.
 *
 * @since 0.1.0
 */
public interface Journal {
    /**
     * Opens the journal for exclusive use by one system, which is responsible for closing it. Blocks while the journal
     * is read.
     *
     * @throws JournalException if the journal is already open elsewhere, is corrupt, or can't be read
     */
    OpenJournal open();
}
