package dev.casty.journal.tool;

import dev.casty.journal.Entry;
import dev.casty.runtime.journal.JournalReport.EntryReport;
import dev.casty.runtime.journal.JournalReport.KeyReport;
import dev.casty.runtime.journal.StateForm;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * An actor found in a journal.
 *
 * @param key its journal key and entries
 * @param form the format in which its state is stored
 */
record StoredActor(String path, KeyReport key, StateForm form) {
    /** Returns an actor that has no entries yet. */
    static StoredActor begun(String path) {
        return new StoredActor(path, new KeyReport(path, 0, List.of(), 0), PlainForm.INSTANCE);
    }

    /**
     * Returns the entries that the actor wrote, oldest first. The list is empty if its state was deleted.
     *
     * @throws dev.casty.codec.CodecException if they can't be unwrapped
     */
    List<Entry> entries(Contents contents) throws IOException {
        var journaled = new ArrayList<Entry>();
        for (var each : key.state()) {
            journaled.add(journaled(contents, each));
        }
        return form.read(key.key(), journaled);
    }

    /** Unwraps a single journal entry. */
    List<Entry> entries(Contents contents, EntryReport of) throws IOException {
        return form.read(key.key(), List.of(journaled(contents, of)));
    }

    private static Entry journaled(Contents contents, EntryReport entry) throws IOException {
        return new Entry(entry.kind(), contents.payload(entry));
    }

    /** Returns the sequence number of an unwrapped entry, or its ordinal if entries don't map one to one. */
    long number(int place, int count) {
        return count == key.state().size() ? key.state().get(place).sequence() : place + 1;
    }
}
