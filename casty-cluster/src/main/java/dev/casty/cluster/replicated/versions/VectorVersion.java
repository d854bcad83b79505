package dev.casty.cluster.replicated.versions;

import dev.casty.cluster.wire.MalformedException;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A vector clock (Fidge 1988, Mattern 1989) with a last-writer timestamp, which versions a state that several nodes may
 * write concurrently.
 *
 * @param counters the number of writes by each storage ID; absent stores count as 0
 * @param time the time of the last write on a hybrid logical clock (Kulkarni et al., OPODIS 2014): wall-clock
 *     milliseconds, but always greater than any time seen before
 * @param writer the storage ID of the last writer
 */
public record VectorVersion(SortedMap<Long, Long> counters, long time, long writer) {
    /** The version of a state that was never written. */
    public static final VectorVersion NONE = new VectorVersion(Collections.emptySortedMap(), 0, 0);

    /** Far more nodes than ever write to one actor. */
    private static final int MAX_NODES = 1000;

    /** The causal order of two versions. */
    public enum Relation {
        SAME,
        /** This version includes all writes of the other, and more. */
        NEWER,
        /** The other version includes all writes of this one, and more. */
        OLDER,
        /** Each version has a write that the other lacks. */
        CONCURRENT
    }

    public VectorVersion {
        counters = Collections.unmodifiableSortedMap(new TreeMap<>(counters));
    }

    /** Returns the version after another write by the given store. */
    public VectorVersion incremented(long store, long wallMillis) {
        var more = new TreeMap<>(counters);
        more.merge(store, 1L, Long::sum);
        return new VectorVersion(more, Math.max(time + 1, wallMillis), store);
    }

    /** Returns the version that includes the writes of both, with the later one's time and writer. */
    public VectorVersion merged(VectorVersion other) {
        var both = new TreeMap<>(counters);
        other.counters.forEach((store, count) -> both.merge(store, count, Math::max));
        var last = isLaterThan(other) ? this : other;
        return new VectorVersion(both, last.time, last.writer);
    }

    public Relation relationTo(VectorVersion other) {
        boolean hasMore =
                counters.entrySet().stream().anyMatch(each -> each.getValue() > other.counterOf(each.getKey()));
        boolean hasLess =
                other.counters.entrySet().stream().anyMatch(each -> each.getValue() > counterOf(each.getKey()));
        if (hasMore) {
            return hasLess ? Relation.CONCURRENT : Relation.NEWER;
        }
        return hasLess ? Relation.OLDER : Relation.SAME;
    }

    /** Returns whether this version includes all writes of the other. */
    public boolean includes(VectorVersion other) {
        var relation = relationTo(other);
        return relation == Relation.NEWER || relation == Relation.SAME;
    }

    private long counterOf(long store) {
        return counters.getOrDefault(store, 0L);
    }

    /** Compares the times of the last writes. The greater storage ID breaks a tie. */
    public boolean isLaterThan(VectorVersion other) {
        return time > other.time || (time == other.time && writer > other.writer);
    }

    public void write(ByteBuf out) {
        Primitives.writeVarint(out, counters.size());
        counters.forEach((store, count) -> Primitives.writeVarint(out.writeLong(store), count));
        Primitives.writeVarint(out, time);
        out.writeLong(writer);
    }

    public static VectorVersion read(ByteBuf in) {
        int size = Primitives.readVarint(in, MAX_NODES);
        var counters = new TreeMap<Long, Long>();
        for (int at = 0; at < size; at++) {
            if (counters.put(Primitives.readLong(in), Primitives.readVarint(in)) != null) {
                throw new MalformedException("a version must not list a node twice");
            }
        }
        return new VectorVersion(counters, Primitives.readVarint(in), Primitives.readLong(in));
    }
}
