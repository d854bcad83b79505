package dev.casty.journal.tool.location;

import dev.casty.runtime.storage.file.offline.JournalReport.EntryReport;
import dev.casty.runtime.storage.file.offline.JournalReport.KeyReport;
import dev.casty.runtime.storage.readmodel.LogRecord;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** A read-only view of the keys and entries of a journal, whether in a directory or in a database. */
public interface JournalView extends Closeable {
    /** Returns all keys, sorted. */
    Collection<KeyReport> keys();

    /** Reads the payload of an entry. */
    byte[] payload(EntryReport entry) throws IOException;

    /** Returns a phrase that says where an entry is stored, such as "in the database". */
    String describeLocation(EntryReport entry);

    /** Reads an actor's rows in the table of requests, which only a database can have. */
    default NewestRequests requests(String key, int limit) {
        return new NewestRequests(limit);
    }

    /** Reads a page of an actor's logged events, newest first, which only a database can have. */
    default List<LogRecord> eventsBefore(String key, long id, int limit) {
        return List.of();
    }

    /** Returns why a state may lack entries, if a database can't tell which. */
    default Optional<String> incompleteness(String key) {
        return Optional.empty();
    }

    /** Prints a warning if the journal is damaged, and returns the {@code ExitStatus}. */
    int reportDamage(PrintStream out);
}
