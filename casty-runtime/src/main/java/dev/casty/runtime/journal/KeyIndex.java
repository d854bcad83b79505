package dev.casty.runtime.journal;

import dev.casty.journal.Entry;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.journal.PackedKeys.Packed;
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
 * Once any deletion has been forgotten, every {@linkplain RebornKey new key} therefore starts with a deletion whose
 * sequence number is higher than all forgotten ones.
 */
final class KeyIndex {
    /**
     * The number of hot keys. {@linkplain PackedKeys Cold keys} need a tenth of the memory, and unpacking one takes
     * less than a microsecond.
     */
    private static final int KEPT_READY = 1 << 16;

    /** The number of deleted keys whose sequence numbers are remembered, so that a writer can continue from them. */
    static final int KEPT_DELETIONS = 1_000;

    private final int keptDeletions;
    private final Deque<String> deletions = new ArrayDeque<>();
    private final ReadyKeys ready;
    private final PackedKeys packed = PackedKeys.unordered();
    /** The number of cold keys that are deleted or incomplete. */
    private int packedOddities;
    /** The length of the longest record ever indexed. */
    private int longest;

    private final PackedForm form = new PackedForm();
    private final NeededBytes needed = new NeededBytes();
    /** The highest sequence number of a forgotten deletion, or 0 if none was forgotten. */
    private long deleted;
    /** The wake times of the hot keys. */
    private final DueTimes<KnownKey> dueTimes = DueTimes.unordered();

    KeyIndex() {
        this(KEPT_DELETIONS);
    }

    KeyIndex(int keptDeletions) {
        this(keptDeletions, KEPT_READY);
    }

    KeyIndex(int keptDeletions, int keptReady) {
        this.keptDeletions = keptDeletions;
        ready = new ReadyKeys(keptReady);
    }

    /** Returns the sequence number of a key's last entry as its writer sees it, or 0 if there is none. */
    long sequence(String key) {
        var of = find(key);
        return of == null ? 0 : of.given(of.sequence);
    }

    /** Returns a key's index entry, creating it if necessary. It stays valid until the next call of {@link #rest}. */
    KnownKey of(String key) {
        var of = find(key);
        if (of != null) {
            of.isUsed = true;
            return of;
        }
        var first = deleted == 0 ? new KnownKey(key) : new RebornKey(key, deleted + 1);
        ready.add(first);
        return first;
    }

    private @Nullable KnownKey find(String key) {
        var of = ready.get(key);
        if (of == null) {
            var found = packed.take(key.getBytes(StandardCharsets.UTF_8));
            of = found == null ? null : unpack(key, found);
        }
        return of;
    }

    // ---- Cold keys

    /** Packs some hot keys if there are too many. This invalidates the objects returned by {@link #of}. */
    void rest() {
        ready.makeRoom(key -> {
            packedOddities += key.isOdd() ? 1 : 0;
            var name = key.key.getBytes(StandardCharsets.UTF_8);
            packed.put(name, new Packed(form.write(key), dueTimes.time(key)));
            dueTimes.set(key, WakeTime.NEVER);
        });
    }

    /** Adds a key that was removed from the cold keys to the hot keys. */
    private KnownKey unpack(String key, Packed found) {
        var of = PackedForm.read(key, found.value());
        of.segment = needed.segment(of.entries.getFirst().segment());
        for (var each : of.entries) {
            of.segment = of.segment == needed.segment(each.segment()) ? of.segment : null;
            of.bytes += each.length();
        }
        packedOddities -= of.isOdd() ? 1 : 0;
        dueTimes.set(of, found.wakeMillis());
        ready.add(of);
        return of;
    }

    /**
     * A fast path for recovery that combines {@link #put} and {@link #wake} for a single-record entry and leaves the
     * key cold. Returns false without indexing the entry if the key is hot or would have more than one entry.
     */
    boolean putAtRest(byte[] name, Position position, long wakeMillis) {
        if (ready.size() > 0 && ready.get(new String(name, StandardCharsets.UTF_8)) != null) {
            return false;
        }
        var found = packed.take(name);
        if (found != null) {
            var old = PackedForm.single(found.value());
            if (old != null && old.isWhole() && position.sequence() < old.sequence()) {
                packed.put(name, found);
                return true;
            }
            if (old == null || !position.isWhole() || position.sequence() < old.sequence()) {
                unpack(new String(name, StandardCharsets.UTF_8), found);
                return false;
            }
            needed.add(needed.segment(old.segment()), -old.length());
            packedOddities -= old.isOddAlone() ? 1 : 0;
        }
        needed.add(needed.segment(position.segment()), position.length());
        longest = Math.max(longest, position.length());
        packedOddities += position.isOddAlone() ? 1 : 0;
        packed.put(name, new Packed(form.write(position), wakeMillis));
        return true;
    }

    /** Returns all keys, cold ones as temporary copies. The index must not be accessed while the stream is consumed. */
    Stream<KnownKey> all() {
        return all(any -> true);
    }

    /** Returns the hot keys, and the cold keys whose packed value matches the filter. */
    private Stream<KnownKey> all(Predicate<byte[]> which) {
        return Stream.concat(
                ready.all().stream(),
                packed.all()
                        .filter(each -> which.test(each.getValue().value()))
                        .map(each ->
                                PackedForm.read(each.getKey(), each.getValue().value())));
    }

    /** Returns a superset of the keys that are deleted or incomplete. */
    private Stream<KnownKey> odd() {
        return packedOddities == 0 ? ready.all().stream() : all(KeyIndex::mayBeOdd);
    }

    private static boolean mayBeOdd(byte[] value) {
        var single = PackedForm.single(value);
        return single == null || single.isOddAlone();
    }

    // ---- Deleted keys

    /** Records a durable deletion. Beyond the limit, forgets the oldest deleted key unless it was written since. */
    void deleted(String key) {
        deletions.addLast(key);
        while (deletions.size() > keptDeletions) {
            var oldest = deletions.removeFirst();
            var of = find(oldest);
            if (of != null && of.isDeleted()) {
                ready.remove(of);
                deleted = Math.max(deleted, of.sequence);
                drop(0, 1, of);
            }
        }
    }

    /** Forgets all but the most recent deletions. Called at the end of recovery. */
    void forgetOldDeletions() {
        odd().filter(KnownKey::isDeleted)
                .sorted(Comparator.comparing(
                        each -> each.entries.getFirst(),
                        Comparator.comparingLong(Position::segment).thenComparingInt(Position::offset)))
                .map(each -> each.key)
                .toList()
                .forEach(this::deleted);
    }

    /**
     * Indexes a record: a new one, a copy made by compaction or, during recovery, one of any age, because copies follow
     * newer records in the log.
     */
    void put(KnownKey of, Position position) {
        if (of.isNext(position)) {
            of.sequence = Math.max(of.sequence, position.sequence());
            add(of, of.entries.size(), position);
            return;
        }
        if (of.hasLeftBehind(position)) {
            return;
        }
        if (position.isLast()) {
            of.sequence = Math.max(of.sequence, position.sequence());
        }
        if (position.isWhole()) {
            drop(0, of.indexOf(position.sequence(), 0), of);
        }
        int at = of.indexOf(position.sequence(), position.piece());
        // Drop the original of a copy. After a last piece, also drop the leftovers of a longer, abandoned attempt.
        int behind = position.isLast()
                ? of.indexOf(position.sequence() + 1, 0)
                : of.indexOf(position.sequence(), position.piece() + 1);
        drop(at, behind, of);
        add(of, at, position);
    }

    private void add(KnownKey of, int at, Position position) {
        of.add(at, position);
        var live = needed.segment(position.segment());
        longest = Math.max(longest, position.length());
        of.segment = of.entries.size() == 1 || of.segment == live ? live : null;
        count(position, 1, of);
    }

    // ---- Wake times

    /** Sets a key's wake time from its last entry. */
    void wake(KnownKey of, long wakeMillis) {
        dueTimes.set(of, wakeMillis);
    }

    /** Ends the bulk loading of wake times. Called at the end of recovery. */
    void orderDueTimes() {
        dueTimes.order();
        packed.orderTimes();
    }

    /** Returns up to {@code max} keys that are due, and reschedules them for {@code againMillis}. */
    List<String> due(long nowMillis, long againMillis, int max) {
        var due = new ArrayList<String>();
        while (due.size() < max && nextDue() <= nowMillis) {
            if (packed.nextDue() < dueTimes.next()) {
                find(packed.firstDue());
            }
            var first = dueTimes.first();
            dueTimes.set(first, againMillis);
            due.add(first.key);
        }
        return due;
    }

    /** Returns the earliest wake time. */
    long nextDue() {
        return Math.min(packed.nextDue(), dueTimes.next());
    }

    /** Drops the pieces of an entry that will never be completed. */
    void dropUnfinished(KnownKey of) {
        drop(of.indexOf(of.sequence + 1, 0), of.entries.size(), of);
    }

    /** Drops the pieces of all entries that were incomplete when the process stopped. */
    void dropUnfinished() {
        // A key with an incomplete entry is always hot.
        for (var each : List.copyOf(ready.all())) {
            dropUnfinished(each);
            if (each.sequence == 0 && each.entries.isEmpty()) {
                ready.remove(each);
            }
        }
    }

    /** Drops a range of a key's records. The common case, all of them and in one segment, is accounted in one step. */
    private void drop(int from, int to, KnownKey of) {
        if (from >= to) {
            return;
        }
        var old = of.entries.subList(from, to);
        var segment = of.segment;
        if (old.size() == of.entries.size() && segment != null) {
            needed.add(segment, -of.bytes);
            of.bytes = 0;
        } else {
            old.forEach(each -> count(each, -1, of));
        }
        old.clear();
    }

    private void count(Position position, int sign, KnownKey of) {
        long bytes = (long) sign * position.length();
        of.bytes += bytes;
        needed.add(needed.segment(position.segment()), bytes);
    }

    /** Stops tracking a segment that is being deleted. */
    void forget(long segment) {
        needed.forget(segment);
    }

    /**
     * Returns a key's live entries, oldest first, each as a list of pieces. Entries with a missing piece are omitted.
     */
    List<List<Position>> entries(String key) {
        var of = find(key);
        return of == null ? List.of() : entries(of);
    }

    static List<List<Position>> entries(KnownKey of) {
        var entries = new ArrayList<List<Position>>();
        var pieces = new ArrayList<Position>();
        for (var each : of.entries) {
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
    Map<String, Long> gaps() {
        return odd().filter(each -> each.gap() > 0).collect(Collectors.toMap(each -> each.key, KnownKey::gap));
    }

    /** Returns the keys that have a state. */
    Set<String> keys() {
        return all().filter(KeyIndex::hasState).map(each -> each.key).collect(Collectors.toUnmodifiableSet());
    }

    /** Counts the keys that have a state, without unpacking any. A packed key that lacks an entry is not counted. */
    long countStates() {
        return ready.all().stream().filter(KeyIndex::hasState).count() + packed.size() - packedOddities;
    }

    private static boolean hasState(KnownKey key) {
        return key.entries.stream().anyMatch(entry -> entry.kind() != Entry.Kind.DELETION);
    }

    /** Returns all keys, including the deleted ones that are still remembered. */
    Set<String> everKnown() {
        return all().map(each -> each.key).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the key if the record at this position is live, or null if it was superseded or copied. */
    @Nullable
    KnownKey needing(String key, Position position) {
        var of = find(key);
        return of != null && of.needs(position) ? of : null;
    }

    /** Returns the number of keys, including deleted ones. */
    int size() {
        return ready.size() + packed.size();
    }

    /** Returns the live records of a segment. This scans all keys, of which there may be millions. */
    Stream<Map.Entry<String, Position>> liveIn(long number) {
        return all().flatMap(each -> each.in(number));
    }

    long liveBytes(long segment) {
        return needed.of(segment);
    }

    /** Returns the length of the longest live record, or 0 if no record ever exceeded {@code threshold}. */
    int longest(int few) {
        return longest <= few
                ? 0
                : all().flatMap(each -> each.entries.stream())
                        .mapToInt(Position::length)
                        .max()
                        .orElse(0);
    }

    /** Returns the memory used by cold keys. */
    long packedBytes() {
        return packed.bytes();
    }

    int ready() {
        return ready.size();
    }

    long liveBytes() {
        return needed.total();
    }
}
