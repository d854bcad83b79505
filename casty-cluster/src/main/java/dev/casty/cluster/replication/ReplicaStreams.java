package dev.casty.cluster.replication;

import dev.casty.cluster.replication.Primary.Terms;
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
    private final Terms terms;
    private final LongFunction<ReplicaStream> maker;
    private final Map<Long, ReplicaStream> streams = new TreeMap<>();
    /** The position up to which all writes are durable in the local store. */
    private long ownSafe;

    ReplicaStreams(Terms terms, LongFunction<ReplicaStream> maker) {
        this.terms = terms;
        this.maker = maker;
    }

    /** Returns the stream to a store, creating it if necessary. */
    ReplicaStream to(long store) {
        return streams.computeIfAbsent(store, maker::apply);
    }

    @Nullable
    ReplicaStream ifAny(long store) {
        return streams.get(store);
    }

    Collection<ReplicaStream> all() {
        return streams.values();
    }

    /** Returns the other stores of this epoch, preceded by those that are only in the previous epoch. */
    List<Long> others() {
        var others = new ArrayList<>(terms.former());
        others.removeAll(terms.replicas());
        others.addAll(terms.replicas());
        others.remove(terms.self());
        return others;
    }

    /** Drops the streams to stores that belong only to the previous epoch. */
    void forgetFormer() {
        for (long each : terms.former()) {
            if (!terms.replicas().contains(each)) {
                streams.remove(each);
            }
        }
    }

    boolean isSynced(long replica) {
        return replica == terms.self() || to(replica).isSynced();
    }

    boolean areSynced() {
        return terms.replicas().stream().allMatch(this::isSynced);
    }

    /** Returns the replicas that have durably stored everything the epoch began with, and nothing older. */
    List<Long> upToDate() {
        return terms.replicas().stream()
                .filter(each -> each == terms.self() || to(each).acknowledged() >= 0)
                .toList();
    }

    /** Returns the number of unacknowledged writes up to the position, for each backup. */
    Map<Long, Long> behind(long position) {
        var behind = new TreeMap<Long, Long>();
        for (long each : terms.replicas()) {
            if (each != terms.self()) {
                behind.put(each, position - Math.max(0, to(each).acknowledged()));
            }
        }
        return behind;
    }

    /** Returns the names of the replicas that lack writes up to the position, for error messages. */
    String missing(long position, LongFunction<String> names) {
        return terms.replicas().stream()
                .filter(each -> !isSynced(each) || each != terms.self() && to(each).acknowledged() < position)
                .map(names::apply)
                .collect(Collectors.joining(", "));
    }

    /** Returns the names of the previous replicas that have not reported their heads, for error messages. */
    String silentFormer(LongFunction<String> names) {
        return terms.former().stream()
                .filter(each -> each != terms.self() && !to(each).hasHeard())
                .map(names::apply)
                .collect(Collectors.joining(", "));
    }

    /** Records that the local store has all writes up to the position. */
    void written(long position) {
        ownSafe = Math.max(ownSafe, position);
    }

    /**
     * Returns the highest position that is durable on at least {@code needed} replicas, or -1 if too few have completed
     * the initial sync.
     */
    long safeAt(int needed) {
        if (needed > terms.replicas().size()) {
            return -1;
        }
        var safe = new long[terms.replicas().size()];
        int at = 0;
        for (long each : terms.replicas()) {
            safe[at++] = each == terms.self() ? ownSafe : to(each).acknowledged();
        }
        Arrays.sort(safe);
        return safe[safe.length - needed];
    }
}
