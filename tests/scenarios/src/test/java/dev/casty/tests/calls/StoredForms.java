package dev.casty.tests.calls;

import dev.casty.codec.Surroundings;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.runtime.durable.format.EntryWriter;
import dev.casty.runtime.durable.format.StateEncoder;
import dev.casty.runtime.durable.parts.RequestTable;
import dev.casty.runtime.durable.parts.StateParts;
import dev.casty.runtime.durable.parts.StoredReply;
import java.util.List;
import java.util.Objects;

/** Changes a stored state into a form that Casty must read, but never writes. */
final class StoredForms {
    private StoredForms() {}

    /** Removes the addresses of the callers, so that their replies aren't announced. */
    static void forgetCallers(MemoryJournal journal, String key) {
        try (var open = journal.open()) {
            var stored = open.read(key);
            var parts = StateParts.read(stored.entries());
            parts.requests().all().forEach(each -> parts.requests().setCaller(each, ""));
            var encoder = new StateEncoder(Surroundings.NONE);
            var change = EntryWriter.write(Objects.requireNonNull(parts.changes(encoder)), encoder);
            append(open, key, stored.sequence() + 1, change);
        }
    }

    /** Stores a time with each promise, and a wake time at which the caller checks on them. */
    static void datePromises(MemoryJournal journal, String key, long checkMillis) {
        try (var open = journal.open()) {
            var stored = open.read(key);
            var parts = StateParts.read(stored.entries());
            for (var each : List.copyOf(parts.calls().all())) {
                parts.calls()
                        .resolve(
                                each,
                                new StoredReply(
                                        StoredReply.State.PENDING, each.reply().value(), "1700000000000"));
            }
            parts.calls().checkAt(checkMillis);
            var encoder = new StateEncoder(Surroundings.NONE);
            var change = EntryWriter.write(Objects.requireNonNull(parts.changes(encoder)), encoder);
            append(open, key, stored.sequence() + 1, change);
        }
    }

    /** Stores the reply to one id under further ids, regardless of the limit for replies. */
    static void repeatReply(MemoryJournal journal, String key, String id, List<String> furtherIds) {
        try (var open = journal.open()) {
            var stored = open.read(key);
            var parts = StateParts.read(stored.entries());
            var first = Objects.requireNonNull(parts.requests().get(RequestTable.ID + id));
            for (var each : furtherIds) {
                var copy = new RequestTable.Request(
                        RequestTable.ID + each, 0, 0, first.expiresMillis(), first.message(), first.reply());
                parts.requests().put(copy, Integer.MAX_VALUE);
            }
            var encoder = new StateEncoder(Surroundings.NONE);
            var change = EntryWriter.write(Objects.requireNonNull(parts.changes(encoder)), encoder);
            append(open, key, stored.sequence() + 1, change);
        }
    }

    static void append(OpenJournal journal, String key, long sequence, byte[] change) {
        journal.append(key, sequence, Entry.Kind.CHANGE, change, new Receipt() {
            @Override
            public void safe() {}

            @Override
            public void failed(JournalException cause) {
                throw cause;
            }
        });
    }
}
