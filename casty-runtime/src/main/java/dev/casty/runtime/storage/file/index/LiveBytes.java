package dev.casty.runtime.storage.file.index;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Counts the bytes of live records, per segment and in total. Not thread-safe. */
final class LiveBytes {
    private final Map<Long, Counter> segments = new HashMap<>();
    /** Caches the last lookup, because consecutive records are usually in the same segment. */
    private @Nullable Counter lastCounted;

    private long total;

    /** The counter of one segment. */
    static final class Counter {
        private final long number;
        private long bytes;

        Counter(long number) {
            this.number = number;
        }
    }

    Counter segment(long number) {
        var segment = lastCounted;
        if (segment == null || segment.number != number) {
            segment = segments.computeIfAbsent(number, Counter::new);
            lastCounted = segment;
        }
        return segment;
    }

    /** Adjusts a segment's count; {@code bytes} may be negative. */
    void add(Counter segment, long bytes) {
        total += bytes;
        segment.bytes += bytes;
    }

    /** Stops tracking a segment that is being deleted. */
    void forget(long segment) {
        segments.remove(segment);
        lastCounted = null;
    }

    long of(long segment) {
        var known = segments.get(segment);
        return known == null ? 0 : known.bytes;
    }

    long total() {
        return total;
    }
}
