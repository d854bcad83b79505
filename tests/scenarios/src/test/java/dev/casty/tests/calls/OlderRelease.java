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

/** Changes a stored state as Preview 3 would. */
final class OlderRelease {
    private OlderRelease() {}

    /** That release doesn't know the addresses of callers, so it announces no replies. */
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

    /** That release stores the time of each promise, and wakes the caller to check on it. */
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

    /** That release has no limit for replies. Stores the reply to one id under further ids. */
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
