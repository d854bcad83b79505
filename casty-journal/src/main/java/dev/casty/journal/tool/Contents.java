package dev.casty.journal.tool;

import dev.casty.runtime.journal.JournalReport.EntryReport;
import dev.casty.runtime.journal.JournalReport.KeyReport;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Collection;

/** A read-only view of the keys and entries of a journal, whether in a directory or in a database. */
interface Contents extends Closeable {
    /** Returns all keys, sorted. */
    Collection<KeyReport> keys();

    /** Reads the payload of an entry. */
    byte[] payload(EntryReport entry) throws IOException;

    /** Returns a phrase that says where an entry is stored, such as "in the database". */
    String where(EntryReport entry);

    /** Prints a warning if the journal is damaged, and returns the {@link ExitStatus}. */
    int status(PrintStream out);
}
