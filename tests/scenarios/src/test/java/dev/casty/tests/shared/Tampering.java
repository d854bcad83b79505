package dev.casty.tests.shared;

import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;

/** Changes a {@code SharedMemoryJournal} without the knowledge of its nodes, and without starting a new generation. */
final class Tampering {
    private Tampering() {}

    static void delete(OpenJournal journal, String key) {
        append(journal, key, new Entry(Entry.Kind.DELETION, new byte[0]));
    }

    static void append(OpenJournal journal, String key, Entry entry) {
        journal.append(key, journal.read(key).sequence() + 1, entry.kind(), entry.payload(), new Receipt() {
            @Override
            public void safe() {}

            @Override
            public void failed(JournalException cause) {
                throw cause;
            }
        });
    }
}
