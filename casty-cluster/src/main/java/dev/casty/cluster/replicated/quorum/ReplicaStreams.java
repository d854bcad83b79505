package dev.casty.cluster.replicated.quorum;

import dev.casty.cluster.replicated.quorum.QuorumPrimary.ReplicaSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Holds a primary's streams to its backups, and computes which writes a quorum has. Runs on the loop. */
final class ReplicaStreams {
    private final ReplicaSet replicaSet;
    private final LongFunction<ReplicaStream> factory;
    private final Map<Long, ReplicaStream> streams = new TreeMap<>();
    /** The position up to which all writes are durable in the local store. */
    private long locallyDurable;

    ReplicaStreams(ReplicaSet replicaSet, LongFunction<ReplicaStream> factory) {
        this.replicaSet = replicaSet;
        this.factory = factory;
    }

    /** Returns the stream to a store, creating it if necessary. */
    ReplicaStream to(long store) {
        return streams.computeIfAbsent(store, factory::apply);
    }

    @Nullable
    ReplicaStream find(long store) {
        return streams.get(store);
    }

    Collection<ReplicaStream> all() {
        return streams.values();
    }

    /** Returns the other stores of this epoch, preceded by those that are only in the previous epoch. */
    List<Long> others() {
        var others = new ArrayList<>(replicaSet.previous());
        others.removeAll(replicaSet.replicas());
        others.addAll(replicaSet.replicas());
        others.remove(replicaSet.self());
        return others;
    }

    /** Drops the streams to stores that belong only to the previous epoch. */
    void dropPrevious() {
        for (long each : replicaSet.previous()) {
            if (!replicaSet.replicas().contains(each)) {
                var dropped = streams.remove(each);
                if (dropped != null) {
                    dropped.endRound();
                }
            }
        }
    }

    void close() {
        List.copyOf(streams.values()).forEach(ReplicaStream::endRound);
    }

    /** Returns how many replicas are in sync and have fewer unacknowledged bytes than the given one. */
    long countFaster(long replica, ByteWindows writes) {
        long bytes = writes.bytes(replica);
        return replicaSet.replicas().stream()
                .filter(each -> isSynced(each) && writes.bytes(each) < bytes)
                .count();
    }

    boolean isSynced(long replica) {
        return replica == replicaSet.self() || to(replica).isSynced();
    }

    boolean areSynced() {
        return replicaSet.replicas().stream().allMatch(this::isSynced);
    }

    /** Returns the replicas that have durably stored everything the epoch began with, and nothing older. */
    List<Long> upToDate() {
        return replicaSet.replicas().stream()
                .filter(each -> each == replicaSet.self() || to(each).acknowledged() >= 0)
                .toList();
    }

    /** Returns the number of unacknowledged writes up to the position, for each backup. */
    Map<Long, Long> lag(long position) {
        var lag = new TreeMap<Long, Long>();
        for (long each : replicaSet.replicas()) {
            if (each != replicaSet.self()) {
                lag.put(each, position - Math.max(0, to(each).acknowledged()));
            }
        }
        return lag;
    }

    /** Returns the names of the replicas that lack writes up to the position, for error messages. */
    String describeLagging(long position, LongFunction<String> names) {
        return replicaSet.replicas().stream()
                .filter(each -> !isSynced(each) || (each != replicaSet.self() && to(each).acknowledged() < position))
                .map(names::apply)
                .collect(Collectors.joining(", "));
    }

    /** Returns the names of the previous replicas that have not reported their heads, for error messages. */
    String describeUnresponsivePrevious(LongFunction<String> names) {
        return replicaSet.previous().stream()
                .filter(each -> each != replicaSet.self() && !to(each).hasAllHeads())
                .map(names::apply)
                .collect(Collectors.joining(", "));
    }

    /** Records that the local store has all writes up to the position. */
    void written(long position) {
        locallyDurable = Math.max(locallyDurable, position);
    }

    /**
     * Returns the highest position that is durable on at least {@code needed} replicas, or -1 if too few have completed
     * the initial sync.
     */
    long durableOn(int needed) {
        if (needed > replicaSet.replicas().size()) {
            return -1;
        }
        var positions = new long[replicaSet.replicas().size()];
        int at = 0;
        for (long each : replicaSet.replicas()) {
            positions[at++] = each == replicaSet.self() ? locallyDurable : to(each).acknowledged();
        }
        Arrays.sort(positions);
        return positions[positions.length - needed];
    }
}
