package dev.casty.journal.tool.state;

import dev.casty.journal.Entry;
import dev.casty.journal.tool.location.JournalView;
import dev.casty.journal.tool.location.PlainForm;
import dev.casty.runtime.storage.file.offline.JournalReport.EntryReport;
import dev.casty.runtime.storage.file.offline.JournalReport.KeyReport;
import dev.casty.runtime.storage.journal.StateForm;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * An actor found in a journal.
 *
 * @param key its journal key and entries
 * @param form the format in which its state is stored
 */
public record StoredActor(String path, KeyReport key, StateForm form) {
    /** Returns an actor that has no entries yet. */
    public static StoredActor empty(String path) {
        return new StoredActor(path, new KeyReport(path, 0, List.of(), 0), PlainForm.INSTANCE);
    }

    /**
     * Returns the entries that the actor wrote, oldest first. The list is empty if its state was deleted.
     *
     * @throws dev.casty.codec.CodecException if they can't be unwrapped
     */
    public List<Entry> entries(JournalView view) throws IOException {
        var journaled = new ArrayList<Entry>();
        for (var each : key.state()) {
            journaled.add(journaled(view, each));
        }
        return form.read(key.key(), journaled);
    }

    /** Unwraps a single journal entry. */
    public List<Entry> entries(JournalView view, EntryReport entry) throws IOException {
        return form.read(key.key(), List.of(journaled(view, entry)));
    }

    private static Entry journaled(JournalView view, EntryReport entry) throws IOException {
        return new Entry(entry.kind(), view.payload(entry));
    }

    /** Returns the sequence number of an unwrapped entry, or its ordinal if entries don't map one to one. */
    long sequence(int index, int count) {
        return count == key.state().size() ? key.state().get(index).sequence() : index + 1;
    }
}
