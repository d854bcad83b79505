package dev.casty.runtime.storage.file.index;

import dev.casty.journal.Entry;
import dev.casty.journal.KeyPage;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.storage.file.index.ColdKeys.Packed;
import dev.casty.runtime.storage.file.segment.RecordPosition;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The file journal's in-memory index, which locates the live entries of each key: its latest snapshot and the changes
 * since. Recently used keys are kept as objects (hot), and the rest are packed into bytes (cold). Not thread-safe.
 *
 * <p>Only the most recent deletions are remembered, or the index would grow with every key that ever existed. Old
 * entries of a forgotten key may remain in segments up to the one that holds its deletion, and must not be resurrected.
 * Once any deletion has been forgotten, every {@linkplain RecreatedKey new key} therefore starts with a deletion whose
 * sequence number is higher than all forgotten ones.
 */
public final class KeyIndex {
    /**
     * The number of hot keys. {@linkplain ColdKeys Cold keys} need a tenth of the memory, and unpacking one takes
     * less than a microsecond.
     */
    private static final int MAX_HOT_KEYS = 1 << 16;

    /** The number of deleted keys whose sequence numbers are remembered, so that a writer can continue from them. */
    static final int MAX_DELETIONS = 1_000;

    private final int maxDeletions;
    private final Deque<String> deletions = new ArrayDeque<>();
    private final HotKeys hot;
    private final ColdKeys cold = ColdKeys.forBulkLoad();
    /** The number of cold keys that are deleted or incomplete. */
    private int coldDeletedOrIncomplete;
    /** The length of the longest record ever indexed. */
    private int longestRecord;

    private final IndexedKeyCodec codec = new IndexedKeyCodec();
    private final LiveBytes liveBytes = new LiveBytes();
    /** The highest sequence number of a forgotten deletion, or 0 if none was forgotten. */
    private long maxForgottenDeletion;
    /** The wake times of the hot keys. */
    private final DueTimeHeap<IndexedKey> dueTimes = DueTimeHeap.forBulkLoad();

    public KeyIndex() {
        this(MAX_DELETIONS, MAX_HOT_KEYS);
    }

    public KeyIndex(int maxDeletions, int maxHotKeys) {
        this.maxDeletions = maxDeletions;
        hot = new HotKeys(maxHotKeys);
    }

    /** Returns the sequence number of a key's last entry as its writer sees it, or 0 if there is none. */
    public long sequence(String key) {
        var indexed = find(key);
        return indexed == null ? 0 : indexed.toWriterSequence(indexed.sequence);
    }

    /** Returns a key's index entry, creating it if necessary. It stays valid until the next call of {@link #evict}. */
    public IndexedKey getOrCreate(String key) {
        var indexed = find(key);
        if (indexed != null) {
            indexed.isUsed = true;
            return indexed;
        }
        var first = maxForgottenDeletion == 0 ? new IndexedKey(key) : new RecreatedKey(key, maxForgottenDeletion + 1);
        hot.add(first);
        return first;
    }

    private @Nullable IndexedKey find(String key) {
        var indexed = hot.get(key);
        if (indexed == null) {
            var found = cold.take(key.getBytes(StandardCharsets.UTF_8));
            indexed = found == null ? null : unpack(key, found);
        }
        return indexed;
    }

    // ---- Cold keys

    /** Packs some hot keys if there are too many. This invalidates the objects returned by {@link #getOrCreate}. */
    public void evict() {
        hot.evict(key -> {
            coldDeletedOrIncomplete += key.isDeletedOrIncomplete() ? 1 : 0;
            var name = key.key.getBytes(StandardCharsets.UTF_8);
            cold.put(name, new Packed(codec.write(key), dueTimes.time(key)));
            dueTimes.set(key, WakeTime.NEVER);
        });
    }

    /** Adds a key that was removed from the cold keys to the hot keys. */
    private IndexedKey unpack(String key, Packed found) {
        var indexed = IndexedKeyCodec.read(key, found.value());
        indexed.segment = liveBytes.segment(indexed.entries.getFirst().segment());
        for (var each : indexed.entries) {
            indexed.segment = indexed.segment == liveBytes.segment(each.segment()) ? indexed.segment : null;
            indexed.bytes += each.length();
        }
        coldDeletedOrIncomplete -= indexed.isDeletedOrIncomplete() ? 1 : 0;
        dueTimes.set(indexed, found.wakeMillis());
        hot.add(indexed);
        return indexed;
    }

    /**
     * A fast path for recovery that combines {@link #put} and {@link #setWakeTime} for a single-record entry and leaves the
     * key cold. Returns false without indexing the entry if the key is hot or would have more than one entry.
     */
    public boolean putCold(byte[] name, RecordPosition position, long wakeMillis) {
        if (hot.size() > 0 && hot.get(new String(name, StandardCharsets.UTF_8)) != null) {
            return false;
        }
        var found = cold.take(name);
        if (found != null) {
            var old = IndexedKeyCodec.single(found.value());
            if (old != null && old.supersedesEarlier() && position.sequence() < old.sequence()) {
                cold.put(name, found);
                return true;
            }
            if (old == null || !position.supersedesEarlier() || position.sequence() < old.sequence()) {
                unpack(new String(name, StandardCharsets.UTF_8), found);
                return false;
            }
            liveBytes.add(liveBytes.segment(old.segment()), -old.length());
            coldDeletedOrIncomplete -= old.isDeletedOrIncompleteAlone() ? 1 : 0;
        }
        liveBytes.add(liveBytes.segment(position.segment()), position.length());
        longestRecord = Math.max(longestRecord, position.length());
        coldDeletedOrIncomplete += position.isDeletedOrIncompleteAlone() ? 1 : 0;
        cold.put(name, new Packed(codec.write(position), wakeMillis));
        return true;
    }

    /** Returns all keys, cold ones as temporary copies. The index must not be accessed while the stream is consumed. */
    public Stream<IndexedKey> all() {
        return all(_ -> true);
    }

    /** Returns the hot keys, and the cold keys whose packed value matches the filter. */
    private Stream<IndexedKey> all(Predicate<byte[]> filter) {
        return Stream.concat(
                hot.all().stream(),
                cold.all().filter(each -> filter.test(each.getValue().value())).map(KeyIndex::decode));
    }

    private static IndexedKey decode(Map.Entry<String, Packed> key) {
        return IndexedKeyCodec.read(key.getKey(), key.getValue().value());
    }

    /** Returns a superset of the keys that are deleted or incomplete. */
    private Stream<IndexedKey> maybeDeletedOrIncomplete() {
        return coldDeletedOrIncomplete == 0 ? hot.all().stream() : all(KeyIndex::mayBeDeletedOrIncomplete);
    }

    private static boolean mayBeDeletedOrIncomplete(byte[] value) {
        var single = IndexedKeyCodec.single(value);
        return single == null || single.isDeletedOrIncompleteAlone();
    }

    // ---- Deleted keys

    /** Records a durable deletion. Beyond the limit, forgets the oldest deleted key unless it was written since. */
    public void recordDeletion(String key) {
        deletions.addLast(key);
        while (deletions.size() > maxDeletions) {
            forgetIfDeleted(deletions.removeFirst());
        }
    }

    private void forgetIfDeleted(String key) {
        var indexed = find(key);
        if (indexed != null && indexed.isDeleted()) {
            hot.remove(indexed);
            maxForgottenDeletion = Math.max(maxForgottenDeletion, indexed.sequence);
            drop(0, 1, indexed);
        }
    }

    /**
     * Forgets all but the most recent deletions. Called at the end of recovery.
     *
     * @param droppedSegment the last segment that compaction has dropped, whose file may have survived a crash. Its
     *     deletions are always forgotten, because an entry that continued from one would lose its predecessor
     */
    public void forgetOldDeletions(long droppedSegment) {
        var oldestFirst = maybeDeletedOrIncomplete()
                .filter(IndexedKey::isDeleted)
                .sorted(Comparator.comparing(
                        each -> each.entries.getFirst(),
                        Comparator.comparingLong(RecordPosition::segment).thenComparingInt(RecordPosition::offset)))
                .toList();
        for (var each : oldestFirst) {
            if (each.entries.getFirst().segment() <= droppedSegment) {
                forgetIfDeleted(each.key);
            } else {
                recordDeletion(each.key);
            }
        }
    }

    /**
     * Indexes a record: a new one, a copy made by compaction or, during recovery, one of any age, because copies follow
     * newer records in the log.
     */
    public void put(IndexedKey indexed, RecordPosition position) {
        if (indexed.canAppend(position)) {
            indexed.sequence = Math.max(indexed.sequence, position.sequence());
            add(indexed, indexed.entries.size(), position);
            return;
        }
        if (indexed.supersedes(position)) {
            return;
        }
        if (position.isLast()) {
            indexed.sequence = Math.max(indexed.sequence, position.sequence());
        }
        if (position.supersedesEarlier()) {
            drop(0, indexed.indexOf(position.sequence(), 0), indexed);
        }
        int at = indexed.indexOf(position.sequence(), position.piece());
        // Drop the original of a copy. After a last piece, also drop the leftovers of a longer, abandoned attempt.
        int end = position.isLast()
                ? indexed.indexOf(position.sequence() + 1, 0)
                : indexed.indexOf(position.sequence(), position.piece() + 1);
        drop(at, end, indexed);
        add(indexed, at, position);
    }

    private void add(IndexedKey indexed, int at, RecordPosition position) {
        indexed.add(at, position);
        var live = liveBytes.segment(position.segment());
        longestRecord = Math.max(longestRecord, position.length());
        indexed.segment = indexed.entries.size() == 1 || indexed.segment == live ? live : null;
        count(position, 1, indexed);
    }

    // ---- Wake times

    /** Sets a key's wake time from its last entry. */
    public void setWakeTime(IndexedKey indexed, long wakeMillis) {
        dueTimes.set(indexed, wakeMillis);
    }

    /** Ends the bulk loading of wake times. Called at the end of recovery. */
    public void orderDueTimes() {
        dueTimes.heapify();
        cold.orderTimes();
    }

    /** Returns up to {@code max} keys that are due, and reschedules them for {@code againMillis}. */
    public List<String> due(long nowMillis, long againMillis, int max) {
        var due = new ArrayList<String>();
        while (due.size() < max && nextDue() <= nowMillis) {
            if (cold.nextDue() < dueTimes.next()) {
                find(cold.firstDue());
            }
            var first = dueTimes.first();
            dueTimes.set(first, againMillis);
            due.add(first.key);
        }
        return due;
    }

    /** Returns the earliest wake time. */
    public long nextDue() {
        return Math.min(cold.nextDue(), dueTimes.next());
    }

    /** Drops the pieces of an entry that will never be completed. */
    public void dropUnfinished(IndexedKey indexed) {
        drop(indexed.indexOf(indexed.sequence + 1, 0), indexed.entries.size(), indexed);
    }

    /** Drops the pieces of all entries that were incomplete when the process stopped. */
    public void dropUnfinished() {
        // A key with an incomplete entry is always hot.
        for (var each : List.copyOf(hot.all())) {
            dropUnfinished(each);
            if (each.sequence == 0 && each.entries.isEmpty()) {
                hot.remove(each);
            }
        }
    }

    /** Drops a range of a key's records. The common case, all of them and in one segment, is accounted in one step. */
    private void drop(int from, int to, IndexedKey indexed) {
        if (from >= to) {
            return;
        }
        var old = indexed.entries.subList(from, to);
        var segment = indexed.segment;
        if (old.size() == indexed.entries.size() && segment != null) {
            liveBytes.add(segment, -indexed.bytes);
            indexed.bytes = 0;
        } else {
            old.forEach(each -> count(each, -1, indexed));
        }
        old.clear();
    }

    private void count(RecordPosition position, int sign, IndexedKey indexed) {
        long bytes = (long) sign * position.length();
        indexed.bytes += bytes;
        liveBytes.add(liveBytes.segment(position.segment()), bytes);
    }

    /** Stops tracking a segment that is being deleted. */
    public void forget(long segment) {
        liveBytes.forget(segment);
    }

    /**
     * Returns a key's live entries, oldest first, each as a list of pieces. Entries with a missing piece are omitted.
     */
    public List<List<RecordPosition>> entries(String key) {
        var indexed = find(key);
        return indexed == null ? List.of() : entries(indexed);
    }

    public static List<List<RecordPosition>> entries(IndexedKey indexed) {
        var entries = new ArrayList<List<RecordPosition>>();
        var pieces = new ArrayList<RecordPosition>();
        for (var each : indexed.entries) {
            if (each.piece() == 0) {
                pieces.clear();
            }
            pieces.add(each);
            boolean isComplete = pieces.getFirst().sequence() == each.sequence() && pieces.size() == each.piece() + 1;
            if (each.isLast() && isComplete) {
                entries.add(List.copyOf(pieces));
            }
        }
        return entries;
    }

    /** Returns the first missing sequence number of each key that has a gap. */
    public Map<String, Long> gaps() {
        return maybeDeletedOrIncomplete()
                .filter(each -> each.firstGap() > 0)
                .collect(Collectors.toMap(each -> each.key, IndexedKey::firstGap));
    }

    /** Returns the keys that have a state. */
    public Set<String> keys() {
        return all().filter(KeyIndex::hasState).map(each -> each.key).collect(Collectors.toUnmodifiableSet());
    }

    /** Counts the keys that have a state, without unpacking any. A packed key that lacks an entry is not counted. */
    public long countStates() {
        return hot.all().stream().filter(KeyIndex::hasState).count() + cold.size() - coldDeletedOrIncomplete;
    }

    /** Returns one page of the keys that have a state and a prefix; see {@link KeyScan}. */
    public KeyPage listKeys(String prefix, String cursor, int limit) {
        var scan = KeyScan.of(prefix, cursor, limit, size());
        var keys = Stream.concat(
                hot.all().stream().filter(each -> scan.includes(each.key)),
                cold.in(scan).map(KeyIndex::decode));
        return scan.page(keys.filter(KeyIndex::hasState).map(each -> each.key).toList());
    }

    private static boolean hasState(IndexedKey key) {
        return key.entries.stream().anyMatch(entry -> entry.kind() != Entry.Kind.DELETION);
    }

    /** Returns all keys, including the deleted ones that are still remembered. */
    public Set<String> keysIncludingDeleted() {
        return all().map(each -> each.key).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the key if the record at this position is live, or null if it was superseded or copied. */
    public @Nullable IndexedKey findIfLive(String key, RecordPosition position) {
        var indexed = find(key);
        return indexed != null && indexed.isLive(position) ? indexed : null;
    }

    /** Returns the number of keys, including deleted ones. */
    public int size() {
        return hot.size() + cold.size();
    }

    /** Returns the live records of a segment. This scans all keys, of which there may be millions. */
    public Stream<Map.Entry<String, RecordPosition>> liveIn(long number) {
        return all().flatMap(each -> each.recordsIn(number));
    }

    public long liveBytes(long segment) {
        return liveBytes.of(segment);
    }

    /** Returns the length of the longest live record, or 0 if no record ever exceeded {@code threshold}. */
    public int longestRecord(int threshold) {
        return longestRecord <= threshold
                ? 0
                : all().flatMap(each -> each.entries.stream())
                        .mapToInt(RecordPosition::length)
                        .max()
                        .orElse(0);
    }

    /** Returns the memory used by cold keys. */
    long coldBytes() {
        return cold.bytes();
    }

    public int hotCount() {
        return hot.size();
    }

    public long liveBytes() {
        return liveBytes.total();
    }
}
