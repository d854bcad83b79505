package dev.casty.journal;

import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.commit.CommitEntry;
import dev.casty.runtime.storage.commit.CommitJournal;
import dev.casty.runtime.storage.file.index.DueTimeHeap;
import dev.casty.runtime.storage.readmodel.LogStore;
import dev.casty.runtime.storage.readmodel.MemoryLog;
import dev.casty.runtime.storage.readmodel.ReadModels;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory journal, for tests and for cluster nodes that run in one JVM. Its entries last as long as this object,
 * so a system that opens it recovers what an earlier system wrote. Only one system at a time can have it open. Receipts
 * are called synchronously, on the appending thread.
 *
 * @since 0.1.0
 */
public final class MemoryJournal implements Journal {
    private final Map<String, Kept> kept = new HashMap<>();
    /** The number of recently deleted keys whose sequence numbers are retained. */
    private static final int KEPT_DELETIONS = 1_000;

    private final Deque<String> deletions = new ArrayDeque<>();
    /**
     * The highest sequence number of any evicted deletion. The writer of an evicted key may continue from its number.
     */
    private long forgotten;

    private final DueTimeHeap<Kept> dueTimes = DueTimeHeap.empty();
    private final MemoryLog log = new MemoryLog();
    private boolean open;

    private static final class Kept extends DueTimeHeap.Timed {
        private final String key;
        private long sequence;
        private final List<Entry> entries = new ArrayList<>(1);

        Kept(String key) {
            this.key = key;
        }
    }

    /** Creates an empty journal. */
    public MemoryJournal() {}

    @Override
    public synchronized OpenJournal open() {
        if (open) {
            throw new JournalException(
                    "this MemoryJournal is open already; only one system can use a journal at a time");
        }
        open = true;
        return new Opened();
    }

    private synchronized Stored read(String key) {
        var known = kept.get(key);
        return known == null ? new Stored(0, List.of()) : new Stored(known.sequence, known.entries);
    }

    /** Stores all entries, or returns the first one whose sequence number does not follow the previous one. */
    private synchronized @Nullable CommitEntry append(Commit commit) {
        for (var each : commit.firstEntries()) {
            if (!isNext(each.key(), each.sequence())) {
                return each;
            }
        }
        for (var each : commit.entries()) {
            store(each);
        }
        return null;
    }

    private boolean isNext(String key, long sequence) {
        var known = kept.get(key);
        return known == null
                ? sequence >= 1 && sequence <= forgotten + 1
                : sequence == known.sequence + 1 || (sequence == 1 && known.entries.isEmpty());
    }

    private void store(CommitEntry committed) {
        var key = committed.key();
        var content = committed.content().sealed();
        var entry = new Entry(committed.kind(), content.payload());
        if (committed.sequence() == 1) {
            kept.remove(key);
        }
        var known = kept.computeIfAbsent(key, Kept::new);
        known.sequence = committed.sequence();
        log.append(content.attachments().events());
        dueTimes.set(known, WakeTime.of(entry.payload()));
        if (entry.kind() != Entry.Kind.CHANGE) {
            known.entries.clear();
        }
        if (entry.kind() == Entry.Kind.DELETION) {
            deletions.addLast(key);
            forgetOldDeletions();
        } else {
            known.entries.add(entry);
        }
    }

    private void forgetOldDeletions() {
        while (deletions.size() > KEPT_DELETIONS) {
            var oldest = deletions.removeFirst();
            var known = kept.get(oldest);
            if (known != null && known.entries.isEmpty()) {
                kept.remove(oldest);
                forgotten = Math.max(forgotten, known.sequence);
            }
        }
    }

    private synchronized Set<String> keys() {
        return kept.entrySet().stream()
                .filter(each -> !each.getValue().entries.isEmpty())
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet());
    }

    private synchronized Due due(long nowMillis, long againMillis, int max) {
        var keys = new ArrayList<String>();
        while (keys.size() < max && dueTimes.next() <= nowMillis) {
            var first = dueTimes.first();
            keys.add(first.key);
            dueTimes.set(first, againMillis);
        }
        return new Due(keys, dueTimes.next());
    }

    private synchronized void close() {
        open = false;
    }

    private final class Opened implements CommitJournal, ReadModels {
        private volatile boolean closed;

        @Override
        public CompletableFuture<Stored> readAsync(String key) {
            return CompletableFuture.completedFuture(MemoryJournal.this.read(key));
        }

        @Override
        public void commit(Commit commit) {
            var sealed = commit.sealed();
            var receipt = commit.receipt();
            if (closed) {
                receipt.failed(new JournalException("the journal is closed"));
                return;
            }
            var entry = MemoryJournal.this.append(sealed);
            if (entry == null) {
                receipt.safe();
            } else {
                receipt.failed(new JournalException("entry " + entry.sequence() + " of " + entry.key()
                        + " does not follow the previous entry: an earlier write was rejected, or another"
                        + " writer uses this key"));
            }
        }

        @Override
        public Set<String> keys() {
            return MemoryJournal.this.keys();
        }

        @Override
        public String kind() {
            return "memory";
        }

        @Override
        public LogStore logStore() {
            return log;
        }

        @Override
        public boolean wakesActors() {
            return true;
        }

        @Override
        public CompletableFuture<Due> due(long nowMillis, long againMillis, int max) {
            return CompletableFuture.completedFuture(MemoryJournal.this.due(nowMillis, againMillis, max));
        }

        @Override
        public void close() {
            if (!closed) {
                closed = true;
                MemoryJournal.this.close();
            }
        }
    }
}
