package dev.casty.testkit;

import dev.casty.journal.Claim;
import dev.casty.journal.Due;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.OpenSharedJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.SharedJournal;
import dev.casty.journal.Stored;
import dev.casty.journal.SupersededException;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.commit.SharedCommitJournal;
import dev.casty.runtime.storage.readmodel.LogStore;
import dev.casty.runtime.storage.readmodel.MemoryLog;
import dev.casty.runtime.storage.readmodel.ReadModels;
import dev.casty.runtime.storage.request.RequestStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory {@link SharedJournal} that replaces a database in tests. Pass the same instance to all nodes of a
 * cluster that runs in one JVM, and any node can run any durable actor.
 *
 * <p>The contents last as long as this object, even after all nodes have closed it. Appends complete immediately, and
 * their {@link Receipt} callbacks run on the appending thread. This class is thread-safe.
 *
 * @since 0.1.0
 */
public final class SharedMemoryJournal implements SharedJournal {

    /** The distance between a new generation and the greatest token before it. */
    private static final long GENERATION_GAP = 1_000_000;

    private final Map<String, Row> rows = new TreeMap<>();

    /** The same rows by range and key, so that a node's requests don't scan the rows of all other nodes. */
    private final Map<Integer, Map<String, Row>> rowsByRange = new HashMap<>();

    private final Map<Integer, Long> tokens = new HashMap<>();
    private final MemoryLog log = new MemoryLog();
    private final MemoryRequests requests = new MemoryRequests();
    private volatile long generation;
    private int nodes;
    private boolean isOpenExclusively;

    /** The stored data of one key. The row of a deleted key is kept for its sequence number. */
    private static final class Row {
        private final String key;
        private int range;
        private boolean isClaimed;
        private long sequence;
        private long wakeMillis = WakeTime.NEVER;
        private final List<Entry> entries = new ArrayList<>(1);

        Row(String key) {
            this.key = key;
        }

        Row copy() {
            var copy = new Row(key);
            copy.range = range;
            copy.isClaimed = isClaimed;
            copy.sequence = sequence;
            copy.wakeMillis = wakeMillis;
            copy.entries.addAll(entries);
            return copy;
        }

        boolean isNext(long number) {
            return number == sequence + 1 || (number == 1 && entries.isEmpty());
        }

        void add(@Nullable Claim claim, long number, Entry entry) {
            range = claim == null ? SharedJournal.rangeOf(key) : claim.range();
            isClaimed = claim != null;
            sequence = number;
            wakeMillis = WakeTime.of(entry.payload());
            if (entry.kind() != Entry.Kind.CHANGE) {
                entries.clear();
            }
            if (entry.kind() != Entry.Kind.DELETION) {
                entries.add(entry);
            }
        }
    }

    /** Creates an empty journal. */
    public SharedMemoryJournal() {}

    @Override
    public synchronized OpenJournal open() {
        if (isOpenExclusively || nodes > 0) {
            throw new JournalException(
                    "this SharedMemoryJournal is open already, in an actor system or in the nodes of a cluster");
        }
        isOpenExclusively = true;
        return new Opened(() -> isOpenExclusively = false);
    }

    @Override
    public synchronized OpenSharedJournal openShared() {
        if (isOpenExclusively) {
            throw new JournalException("this SharedMemoryJournal is open already, for exclusive use by one system");
        }
        nodes++;
        return new Opened(() -> nodes--);
    }

    @Override
    public boolean supportsBothModes() {
        return true;
    }

    /** Returns a journal with the present contents of this one. */
    synchronized SharedMemoryJournal copy() {
        var copy = new SharedMemoryJournal();
        copy.replaceContents(this);
        return copy;
    }

    /** Goes back to the contents of a {@linkplain #copy copy}, which starts a new generation. */
    synchronized void restore(SharedMemoryJournal copy) {
        generation = tokens.values().stream().reduce(generation, Math::max) + GENERATION_GAP;
        replaceContents(copy);
    }

    synchronized void replaceContents(SharedMemoryJournal source) {
        rows.clear();
        source.rows.forEach((key, row) -> rows.put(key, row.copy()));
        rowsByRange.clear();
        rows.values().forEach(this::index);
        tokens.clear();
        tokens.putAll(source.tokens);
        log.replaceContents(source.log);
        requests.replaceContents(source.requests);
    }

    private synchronized Stored read(String key) {
        var row = rows.get(key);
        return row == null ? new Stored(0, List.of()) : new Stored(row.sequence, row.entries);
    }

    private synchronized long fence(int range, long token) {
        return tokens.merge(range, token, Math::max);
    }

    /** Appends all entries and returns null, or appends none and returns the reason. */
    private synchronized @Nullable JournalException append(Commit commit) {
        var entries = commit.entries();
        for (var each : commit.firstEntries()) {
            var rejection = rejection(each.claim(), each.key(), each.sequence());
            if (rejection != null) {
                return rejection;
            }
        }
        for (var each : entries) {
            if (requests.containsAny(each.content().attachments().requests())) {
                return new JournalException(each.key() + " has already answered a request with the same id");
            }
        }
        for (var each : entries) {
            var entry = new Entry(each.kind(), each.content().finish());
            var row = rows.computeIfAbsent(each.key(), Row::new);
            rowsOf(row.range).remove(row.key);
            row.add(each.claim(), each.sequence(), entry);
            index(row);
            log.append(each.content().attachments().events());
            requests.addAll(each.content().attachments().requests());
        }
        return null;
    }

    private @Nullable JournalException rejection(@Nullable Claim claim, String key, long sequence) {
        if (claim != null && claim.token() != tokens.getOrDefault(claim.range(), Long.MIN_VALUE)) {
            return new SupersededException("entry " + sequence + " of " + key + " has the token " + claim.token()
                    + ", but its range " + claim.range() + " is fenced with " + tokens.get(claim.range()));
        }
        if (claim != null && claim.token() < generation) {
            return new SupersededException("entry " + sequence + " of " + key + " has the token " + claim.token()
                    + ", which is from before generation " + generation);
        }
        var row = rows.computeIfAbsent(key, Row::new);
        if (!row.isNext(sequence)) {
            return new JournalException("entry " + sequence + " of " + key + " does not follow the last one, "
                    + row.sequence + ": an earlier entry was rejected, or another writer has used this key");
        }
        return null;
    }

    private void index(Row row) {
        rowsOf(row.range).put(row.key, row);
    }

    private Map<String, Row> rowsOf(int range) {
        return rowsByRange.computeIfAbsent(range, _ -> new HashMap<>());
    }

    /** Returns the rows of some ranges, in no particular order. */
    private Stream<Row> rowsOf(Set<Integer> ranges) {
        return ranges.stream().flatMap(each -> rowsOf(each).values().stream());
    }

    private synchronized List<String> keys(Supplier<Stream<Row>> candidates) {
        return candidates
                .get()
                .filter(each -> !each.entries.isEmpty())
                .map(each -> each.key)
                .sorted()
                .toList();
    }

    private synchronized Due due(Supplier<Stream<Row>> candidates, long nowMillis, long againMillis, int max) {
        var waiting = candidates
                .get()
                .filter(each -> each.wakeMillis != WakeTime.NEVER)
                .sorted(Comparator.comparingLong((Row each) -> each.wakeMillis).thenComparing(each -> each.key))
                .toList();
        var due = waiting.stream()
                .takeWhile(each -> each.wakeMillis <= nowMillis)
                .limit(max)
                .toList();
        due.forEach(each -> each.wakeMillis = againMillis);
        return new Due(
                due.stream().map(each -> each.key).toList(),
                waiting.stream().mapToLong(each -> each.wakeMillis).min().orElse(WakeTime.NEVER));
    }

    private synchronized void close(Runnable onClose) {
        onClose.run();
    }

    private final class Opened implements SharedCommitJournal, ReadModels {
        private final Runnable onClose;
        private final RequestStore requestStore = requests.connect();
        private volatile boolean closed;

        Opened(Runnable onClose) {
            this.onClose = onClose;
        }

        @Override
        public CompletableFuture<Stored> readAsync(String key) {
            return CompletableFuture.completedFuture(SharedMemoryJournal.this.read(key));
        }

        @Override
        public long generation() {
            return generation;
        }

        @Override
        public CompletableFuture<Long> fence(int range, long token) {
            return CompletableFuture.completedFuture(SharedMemoryJournal.this.fence(range, token));
        }

        @Override
        public void commit(Commit commit) {
            var sealed = commit.sealed();
            var rejection =
                    closed ? new JournalException("the journal is closed") : SharedMemoryJournal.this.append(sealed);
            if (rejection == null) {
                commit.receipt().safe();
            } else {
                commit.receipt().failed(rejection);
            }
        }

        @Override
        public Set<String> keys() {
            return Set.copyOf(SharedMemoryJournal.this.keys(() -> rows.values().stream()));
        }

        @Override
        public CompletableFuture<List<String>> keys(Set<Integer> ranges) {
            return CompletableFuture.completedFuture(SharedMemoryJournal.this.keys(() -> rowsOf(ranges)));
        }

        @Override
        public RequestStore requestStore() {
            return requestStore;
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
            return CompletableFuture.completedFuture(SharedMemoryJournal.this.due(
                    () -> rows.values().stream().filter(each -> isOpenExclusively || !each.isClaimed),
                    nowMillis,
                    againMillis,
                    max));
        }

        @Override
        public CompletableFuture<Due> due(Set<Integer> ranges, long nowMillis, long againMillis, int max) {
            return CompletableFuture.completedFuture(
                    SharedMemoryJournal.this.due(() -> rowsOf(ranges), nowMillis, againMillis, max));
        }

        @Override
        public void close() {
            if (!closed) {
                closed = true;
                SharedMemoryJournal.this.close(onClose);
            }
        }
    }
}
