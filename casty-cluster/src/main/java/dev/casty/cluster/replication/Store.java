package dev.casty.cluster.replication;

import dev.casty.cluster.transport.Loop;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.WakeTime;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Stores this node's replicas in its journal, along with the highest epoch that it has promised for each shard. Only
 * the head of each state is kept in memory. Runs on the loop.
 */
public final class Store {
    private static final String COPY = JournaledCopy.PREFIX;
    private static final String EPOCH = "epoch:/";

    private final OpenJournal journal;
    private final Loop loop;
    private final ToLongFunction<Entry> wakeTimes;
    private final ObjLongConsumer<String> wakeAt;
    private final Map<Shard, Holding> holdings = new TreeMap<>();

    private static final class Holding {
        private long epoch;
        private long epochRecords;
        private final Map<String, Kept> copies = new TreeMap<>();
        /** The number of keys that are being reread after a failed write. */
        private int uncertain;

        private final List<Runnable> whenCertain = new ArrayList<>();
    }

    private static final class Kept {
        private Head head = Head.NONE;
        private long records;
        private boolean uncertain;
        /** Whether the state is a tombstone. */
        private boolean deleted;

        void set(Copy copy) {
            head = copy.head();
            deleted = copy.entries().isEmpty();
        }
    }

    private Store(OpenJournal journal, Loop loop, ToLongFunction<Entry> wakeTimes, ObjLongConsumer<String> wakeAt) {
        this.journal = journal;
        this.loop = loop;
        this.wakeTimes = wakeTimes;
        this.wakeAt = wakeAt;
    }

    /**
     * Recovers the store from the journal. Blocks.
     *
     * @param loop the loop on which all other methods run
     * @param wakeTimes extracts the wake-up time from an actor's last entry
     * @param wakeAt notified of an actor's wake-up time before each of its records is written
     */
    public static Store open(
            OpenJournal journal, Loop loop, ToLongFunction<Entry> wakeTimes, ObjLongConsumer<String> wakeAt) {
        var store = new Store(journal, loop, wakeTimes, wakeAt);
        for (var key : journal.keys()) {
            if (key.startsWith(COPY)) {
                store.recoverCopy(key.substring(COPY.length()));
            } else if (key.startsWith(EPOCH)) {
                store.recoverEpoch(key);
            }
        }
        return store;
    }

    private void recoverCopy(String key) {
        var stored = journal.read(COPY + key);
        var kept = new Kept();
        kept.records = stored.sequence();
        kept.set(CopyRecord.copyOf(stored));
        if (kept.head.equals(Head.NONE)) {
            // Earlier versions leave such empty records behind.
            journal.append(COPY + key, stored.sequence() + 1, Entry.Kind.DELETION, new byte[0], new Told(safe -> {}));
            return;
        }
        holding(ReplicaName.parse(key).shard()).copies.put(key, kept);
    }

    private void recoverEpoch(String key) {
        var stored = journal.read(key);
        var holding = holding(Shard.parse(key.substring(EPOCH.length())));
        holding.epochRecords = stored.sequence();
        holding.epoch =
                Unpooled.wrappedBuffer(stored.entries().getLast().payload()).readLong();
    }

    private Holding holding(Shard shard) {
        return holdings.computeIfAbsent(shard, any -> new Holding());
    }

    /** Returns the shards for which this store has a state or a promise. */
    public Set<Shard> shards() {
        return Set.copyOf(holdings.keySet());
    }

    /** Returns the number of keys in a shard, including tombstones. */
    public int size(Shard shard) {
        var known = holdings.get(shard);
        return known == null ? 0 : known.copies.size();
    }

    /** Returns the keys in a shard, including tombstones. */
    public Stream<String> keys(Shard shard) {
        var known = holdings.get(shard);
        return known == null ? Stream.of() : known.copies.keySet().stream();
    }

    /** Returns the keys that have only a tombstone. */
    List<String> deleted(Shard shard) {
        var known = holdings.get(shard);
        return known == null
                ? List.of()
                : known.copies.entrySet().stream()
                        .filter(each -> each.getValue().deleted)
                        .map(Map.Entry::getKey)
                        .toList();
    }

    /** Returns the promised epoch. Requests from lower epochs must be rejected. */
    public long epoch(Shard shard) {
        var known = holdings.get(shard);
        return known == null ? 0 : known.epoch;
    }

    /**
     * Promises to reject lower epochs, effective immediately. The callback runs once the promise and all earlier writes
     * are durable, and any rereads after failed writes have finished.
     */
    void promise(Shard shard, long epoch, WriteCallback written) {
        var holding = holding(shard);
        holding.epoch = Math.max(holding.epoch, epoch);
        var payload = ByteBufUtil.getBytes(Unpooled.buffer(Long.BYTES).writeLong(holding.epoch));
        journal.append(EPOCH + shard, ++holding.epochRecords, Entry.Kind.SNAPSHOT, payload, new Told(safe -> {
            if (!safe) {
                reread(shard, holding);
            }
            whenCertain(holding, () -> written.done(safe));
        }));
    }

    private void reread(Shard shard, Holding holding) {
        holding.uncertain++;
        var unused = journal.readAsync(EPOCH + shard)
                .whenComplete((stored, failure) -> loop.dispatch(() -> {
                    if (stored != null) {
                        holding.epochRecords = stored.sequence();
                    }
                    certain(holding);
                }));
    }

    private static void whenCertain(Holding holding, Runnable task) {
        if (holding.uncertain == 0) {
            task.run();
        } else {
            holding.whenCertain.add(task);
        }
    }

    private static void certain(Holding holding) {
        if (--holding.uncertain == 0) {
            var tasks = List.copyOf(holding.whenCertain);
            holding.whenCertain.clear();
            tasks.forEach(Runnable::run);
        }
    }

    /** Returns the head of each key in a shard. */
    Map<String, Head> heads(Shard shard) {
        var heads = new TreeMap<String, Head>();
        var known = holdings.get(shard);
        if (known != null) {
            known.copies.forEach((key, kept) -> {
                if (!kept.head.equals(Head.NONE)) {
                    heads.put(key, kept.head);
                }
            });
        }
        return heads;
    }

    Head head(Shard shard, String key) {
        var known = holdings.get(shard);
        var kept = known == null ? null : known.copies.get(key);
        return kept == null ? Head.NONE : kept.head;
    }

    /** Reads a key's state and reports it on the loop. Reports nothing if the journal can't be read. */
    void read(String key, Consumer<Copy> reader) {
        var unused = journal.readAsync(COPY + key).whenComplete((stored, failure) -> {
            if (stored != null) {
                loop.dispatch(() -> reader.accept(CopyRecord.copyOf(stored)));
            }
        });
    }

    /**
     * Reads a key's state without owning its shard. The result has no entries if there is no state, and fails if the
     * journal can't be read.
     */
    public CompletableFuture<Copy> find(String key) {
        return head(ReplicaName.parse(key).shard(), key).equals(Head.NONE)
                ? CompletableFuture.completedFuture(Copy.NOTHING)
                : journal.readAsync(COPY + key).thenApply(CopyRecord::copyOf);
    }

    void append(Shard shard, String key, Head head, Entry entry, WriteCallback written) {
        write(shard, key, CopyRecord.next(head, entry), written);
    }

    /** Stores a chunk of a replacement state. The old state stays valid until the last chunk is stored. */
    void install(
            Shard shard,
            String key,
            Head head,
            boolean first,
            boolean last,
            List<Entry> entries,
            WriteCallback written) {
        write(shard, key, CopyRecord.piece(head, first, last, entries), written);
    }

    /** Removes a key from memory and from the journal, without leaving a tombstone. */
    void drop(Shard shard, String key, WriteCallback written) {
        write(shard, key, CopyRecord.piece(Head.NONE, true, true, List.of()), written);
        holding(shard).copies.computeIfPresent(key, (any, kept) -> kept.head.equals(Head.NONE) ? null : kept);
    }

    private void write(Shard shard, String key, CopyRecord record, WriteCallback written) {
        var holding = holding(shard);
        var kept = holding.copies.computeIfAbsent(key, any -> new Kept());
        if (kept.uncertain) {
            written.done(false);
            return;
        }
        if (record.counts()) {
            kept.head = record.head();
            kept.deleted = record.deletes();
        }
        journal.append(COPY + key, ++kept.records, record.kind(), bytesOf(key, record), new Told(safe -> {
            if (!safe) {
                reread(holding, key, holding.copies.computeIfAbsent(key, any -> kept));
            }
            written.done(safe);
        }));
    }

    /** Prefixes the record with the actor's wake-up time, which the journal can't see in the nested entries. */
    private byte[] bytesOf(String key, CopyRecord record) {
        long wakeMillis = record.counts() && !record.entries().isEmpty()
                ? wakeTimes.applyAsLong(record.entries().getLast())
                : WakeTime.NEVER;
        wakeAt.accept(key, wakeMillis);
        return wakeMillis == WakeTime.NEVER ? record.toBytes() : WakeTime.put(wakeMillis, record.toBytes());
    }

    /** Rereads a key after a failed write, when only the journal knows its state. */
    private void reread(Holding holding, String key, Kept kept) {
        if (kept.uncertain) {
            return;
        }
        kept.uncertain = true;
        holding.uncertain++;
        var unused = journal.readAsync(COPY + key)
                .whenComplete((stored, failure) -> loop.dispatch(() -> {
                    // If the journal can't be read, the key keeps rejecting writes.
                    if (stored != null) {
                        kept.records = stored.sequence();
                        kept.set(CopyRecord.copyOf(stored));
                        kept.uncertain = false;
                    }
                    certain(holding);
                }));
    }

    /** Reports the outcome of a journal write on the loop. */
    private final class Told implements Receipt {
        private final WriteCallback written;

        Told(WriteCallback written) {
            this.written = written;
        }

        @Override
        public void safe() {
            loop.dispatch(() -> written.done(true));
        }

        @Override
        public void failed(JournalException cause) {
            loop.dispatch(() -> written.done(false));
        }
    }
}
