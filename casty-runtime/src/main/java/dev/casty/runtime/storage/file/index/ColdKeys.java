package dev.casty.runtime.storage.file.index;

import dev.casty.journal.WakeTime;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A compact hash table for the index entries of keys that were not used recently. Each key takes about 15 bytes plus
 * its name, and 7 more if it has a wake time. A bucket holds about {@value #KEYS_PER_BUCKET} keys. The table grows by
 * splitting one bucket at a time (linear hashing; Litwin, 1980), so it never pauses to rehash. Not thread-safe.
 */
final class ColdKeys {
    /** Larger buckets take longer to search; smaller ones need more memory. */
    private static final int KEYS_PER_BUCKET = 16;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long MIX = 0x9e37_79b9_7f4a_7c15L;
    private static final int MAX_VARINTS_BYTES = 30;

    private final ByteArena buckets = new ByteArena();
    /** A 64-bit Bloom filter per bucket, with one bit per key, which avoids most searches for absent keys. */
    private long[] filters = new long[4];
    /** The earliest wake time of each bucket; empty during {@linkplain #orderTimes bulk loading}. */
    private TournamentTree times = new TournamentTree();

    private boolean isOrdered = true;
    /** Whether any key has ever had a wake time. */
    private boolean hasTimes;

    private int size;
    private ByteBuffer scratch = ByteBuffer.allocate(1024);
    private ByteBuffer added = ByteBuffer.allocate(1024);

    /** A key's encoded index entry and its wake time. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Packed(byte[] value, long wakeMillis) {}

    ColdKeys() {
        buckets.add();
    }

    /** Creates a table for bulk loading. Call {@link #orderTimes} before asking for wake times. */
    static ColdKeys forBulkLoad() {
        var keys = new ColdKeys();
        keys.isOrdered = false;
        return keys;
    }

    /** Ends bulk loading. */
    void orderTimes() {
        isOrdered = true;
        if (hasTimes) {
            times = TournamentTree.of(IntStream.range(0, buckets.count())
                    .mapToLong(this::earliest)
                    .toArray());
        }
    }

    int size() {
        return size;
    }

    /** Returns the memory in use. */
    long bytes() {
        return buckets.bytes() + (long) filters.length * Long.BYTES + times.bytes();
    }

    /** Adds a key, which must be absent. */
    void put(byte[] name, Packed packed) {
        if (++size > buckets.count() * KEYS_PER_BUCKET) {
            split();
        }
        added = withCapacity(added, name.length + packed.value().length + MAX_VARINTS_BYTES);
        BucketCursor.put(added, name, packed);
        long hash = hash(name, 0, name.length);
        int at = indexOf(hash);
        buckets.append(at, added.array(), added.position());
        filters[at] |= filterBit(hash);
        hasTimes |= packed.wakeMillis() != WakeTime.NEVER;
        if (isOrdered && packed.wakeMillis() < times.get(at)) {
            times.set(at, packed.wakeMillis());
        }
    }

    /** Removes a key and returns its value, or null if it is absent. */
    @Nullable
    Packed take(byte[] name) {
        long hash = hash(name, 0, name.length);
        int at = indexOf(hash);
        if ((filters[at] & filterBit(hash)) == 0) {
            return null;
        }
        for (var each = cursor(at); each.next(); ) {
            if (each.hasName(name)) {
                var found = each.packed();
                remove(at, each.start(), each.end());
                if (isOrdered && found.wakeMillis() != WakeTime.NEVER && found.wakeMillis() == times.get(at)) {
                    times.set(at, earliest(at));
                }
                return found;
            }
        }
        return null;
    }

    private void remove(int at, int start, int end) {
        int length = scratch.limit() - end + start;
        System.arraycopy(scratch.array(), end, scratch.array(), start, length - start);
        buckets.write(at, scratch.array(), start, length);
        size--;
    }

    /** Returns all keys. The table must not change while the stream is consumed. */
    Stream<Map.Entry<String, Packed>> all() {
        return IntStream.range(0, buckets.count()).boxed().flatMap(at -> entries(at).stream());
    }

    /** Returns the keys of a scan. The table must not change while the stream is consumed. */
    Stream<Map.Entry<String, Packed>> in(KeyScan scan) {
        // A bucket that has not been split yet spans two slots.
        long slot = KeyScan.POSITIONS / (2L * Integer.highestOneBit(buckets.count()));
        return LongStream.rangeClosed(scan.from() / slot, (scan.to() - 1) / slot)
                .mapToObj(each -> indexOf(Integer.reverse((int) (each * slot))))
                .distinct()
                .flatMap(at -> entries(at).stream())
                .filter(each -> scan.includes(each.getKey()));
    }

    private List<Map.Entry<String, Packed>> entries(int at) {
        var entries = new ArrayList<Map.Entry<String, Packed>>();
        for (var each = cursor(at); each.next(); ) {
            entries.add(Map.entry(each.key(), each.packed()));
        }
        return entries;
    }

    // ---- Wake times

    /** Returns the earliest wake time, or {@link WakeTime#NEVER} if no key has one. */
    long nextDue() {
        return times.next();
    }

    /** Returns a key with the earliest wake time. At least one key must have a wake time. */
    String firstDue() {
        var each = cursor(times.first());
        while (each.next()) {
            if (each.wakeMillis() == times.next()) {
                return each.key();
            }
        }
        throw new AssertionError("no key has the wake time " + times.next());
    }

    private long earliest(int at) {
        long earliest = WakeTime.NEVER;
        for (var each = cursor(at); each.next(); ) {
            earliest = Math.min(earliest, each.wakeMillis());
        }
        return earliest;
    }

    // ---- Buckets

    /** Copies a bucket into the scratch buffer and returns a cursor over it. */
    private BucketCursor cursor(int at) {
        int length = buckets.length(at);
        scratch = withCapacity(scratch, length).limit(length);
        buckets.read(at, scratch.array());
        return new BucketCursor(scratch.array(), length);
    }

    private static ByteBuffer withCapacity(ByteBuffer buffer, int bytes) {
        return buffer.capacity() < bytes ? ByteBuffer.allocate(bytes + bytes / 2) : buffer.clear();
    }

    /** Returns the bucket of a hash. If that bucket doesn't exist yet, returns the one it will be split from. */
    private int indexOf(long hash) {
        int half = Integer.highestOneBit(buckets.count());
        int at = (int) hash & 2 * half - 1;
        return at < buckets.count() ? at : at - half;
    }

    /** Adds a bucket, and moves the keys that belong there out of the bucket being split. */
    private void split() {
        int next = buckets.count();
        int source = next - Integer.highestOneBit(next);
        buckets.add();
        if (next == filters.length) {
            filters = Arrays.copyOf(filters, next + next / 4 + 4);
        }
        filters[source] = 0;
        var each = cursor(source);
        added = withCapacity(added, scratch.limit());
        int keptBytes = 0;
        while (each.next()) {
            int length = each.end() - each.start();
            long hash = each.hash();
            int at = indexOf(hash);
            filters[at] |= filterBit(hash);
            if (at == next) {
                added.put(scratch.array(), each.start(), length);
            } else {
                System.arraycopy(scratch.array(), each.start(), scratch.array(), keptBytes, length);
                keptBytes += length;
            }
        }
        buckets.write(source, scratch.array(), 0, keptBytes);
        buckets.write(next, added.array(), 0, added.position());
        if (isOrdered && times.get(source) != WakeTime.NEVER) {
            times.set(source, earliest(source));
            times.set(next, earliest(next));
        }
    }

    private static long filterBit(long hash) {
        return 1L << (hash >>> (Long.SIZE - 6));
    }

    static long hash(byte[] bytes, int start, int length) {
        long hash = length;
        int at = start;
        for (; at + Long.BYTES <= start + length; at += Long.BYTES) {
            hash = mix(hash ^ (long) LONG.get(bytes, at));
        }
        long last = 0;
        for (; at < start + length; at++) {
            last = last << Byte.SIZE | (bytes[at] & 0xff);
        }
        return mix(hash ^ last);
    }

    private static long mix(long hash) {
        long mixed = hash * MIX;
        return mixed ^ mixed >>> Integer.SIZE;
    }
}
