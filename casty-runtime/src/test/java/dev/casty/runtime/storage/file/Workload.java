package dev.casty.runtime.storage.file;

import dev.casty.journal.Entry.Kind;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Generates actors' entries, and checks that a journal holds a prefix of them that includes all acknowledged ones. */
final class Workload {
    private final Map<String, Long> appended = new TreeMap<>();
    private final Map<String, Long> acknowledged = new TreeMap<>();
    private final int longest;

    Workload() {
        this(211);
    }

    /** Creates a workload whose payloads have up to about {@code longest} bytes. */
    Workload(int longest) {
        this.longest = longest;
    }

    /** The append method of a journal. */
    interface Appender {
        void append(String key, long sequence, Kind kind, byte[] payload, Receipt receipt);
    }

    void append(OpenJournal journal, String key) {
        append(journal::append, key);
    }

    /** Appends a key's next entry. Every fifth entry is a snapshot. */
    void append(Appender journal, String key) {
        long sequence = appended.merge(key, 1L, Long::sum);
        var kind = sequence % 5 == 0 ? Kind.SNAPSHOT : Kind.CHANGE;
        var payload = text(key, sequence).getBytes(StandardCharsets.UTF_8);
        journal.append(key, sequence, kind, payload, new Receipt() {
            @Override
            public void safe() {
                acknowledged.merge(key, sequence, Math::max);
            }

            @Override
            public void failed(JournalException cause) {}
        });
    }

    /** Treats the journal's current contents as acknowledged, and all other entries as lost for good. */
    void acknowledge(Function<String, Stored> journal) {
        appended.keySet().forEach(key -> {
            long there = journal.apply(key).sequence();
            appended.put(key, there);
            acknowledged.put(key, there);
        });
    }

    private String text(String key, long sequence) {
        return key + " " + sequence + " " + "x".repeat((int) (sequence * 37 % longest));
    }

    List<String> violations(OpenJournal journal) {
        return violations(journal::read);
    }

    /** Returns the ways in which the journal violates its guarantees, if any. */
    List<String> violations(Function<String, Stored> journal) {
        var violations = new ArrayList<String>();
        appended.forEach((key, last) -> {
            var stored = journal.apply(key);
            long needed = acknowledged.getOrDefault(key, 0L);
            if (stored.sequence() < needed || stored.sequence() > last) {
                violations.add(key + " has " + stored.sequence() + ", acknowledged were " + needed + " of " + last);
            }
            violations.addAll(wrongEntries(key, stored));
        });
        return violations;
    }

    private List<String> wrongEntries(String key, Stored stored) {
        var wrong = new ArrayList<String>();
        long expected = stored.sequence() - stored.entries().size() + 1;
        for (var each : stored.entries()) {
            var text = new String(each.payload(), StandardCharsets.UTF_8);
            boolean first = expected == stored.sequence() - stored.entries().size() + 1;
            boolean beginning = expected == 1 || expected % 5 == 0;
            if (!text.equals(text(key, expected)) || first != beginning && (first || expected % 5 == 0)) {
                wrong.add(key + " has " + text + " as entry " + expected + " of " + stored.sequence());
            }
            expected++;
        }
        return wrong;
    }
}
