package dev.casty.tests.guarantees;

import dev.casty.cluster.replicated.quorum.OfflineReplica;
import dev.casty.journal.Entry;
import dev.casty.journal.Journal;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.readmodel.LogRecord;
import dev.casty.runtime.storage.readmodel.ReadModels;
import dev.casty.runtime.storage.request.RequestRow;
import dev.casty.tests.guarantees.execution.JournalObserver;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the entries, logged events and request ids that a run stores, as strings with a character for each byte. */
final class StoredBytes implements JournalObserver {
    private final List<String> items = new ArrayList<>();

    List<String> items() {
        return items;
    }

    @Override
    public void committed(Commit commit) {
        for (var each : commit.entries()) {
            add(
                    each.key(),
                    each.sequence(),
                    new Entry(each.kind(), each.content().finish()));
            each.content().attachments().events().forEach(this::add);
        }
    }

    @Override
    public void ended(Journal journal) {
        try (var open = journal.open()) {
            var log = ReadModels.of(open).logStore();
            var requests = ReadModels.of(open).requestStore();
            for (var key : new TreeSet<>(open.keys())) {
                var stored = open.read(key);
                stored.entries().forEach(each -> add(key, stored.sequence(), each));
                if (log != null) {
                    log.history(LogRecord.emitterOf(key), 0, false, Integer.MAX_VALUE)
                            .forEach(this::add);
                }
                if (requests != null) {
                    requests.sample(key).stream()
                            .sorted(Comparator.comparing(RequestRow::id))
                            .forEach(this::add);
                }
            }
        }
    }

    /** A replica stores the length of each entry, which depends on the failure texts in it, so those are unwrapped. */
    private void add(String key, long sequence, Entry entry) {
        var payload = text(entry.payload());
        if (key.startsWith(OfflineReplica.PREFIX) && FailureTexts.occurIn(payload)) {
            var replica = OfflineReplica.read(List.of(entry));
            replica.entries().forEach(each -> add(key, replica.head(), each.kind(), text(each.payload())));
        } else {
            add(key, sequence, entry.kind(), payload);
        }
    }

    private void add(LogRecord event) {
        add("event", event.emitter(), event.position(), event.type(), event.signature(), text(event.payload()));
    }

    private void add(RequestRow row) {
        add("request", row.actor(), row.id(), row.message(), text(row.fingerprint()), text(row.reply()));
    }

    private void add(Object... parts) {
        items.add(Stream.of(parts).map(String::valueOf).collect(Collectors.joining(" ")));
    }

    private static String text(byte @Nullable [] bytes) {
        return bytes == null ? "none" : new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
