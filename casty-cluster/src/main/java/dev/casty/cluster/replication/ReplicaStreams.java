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

/** How far each replica of an epoch is, the owner's own store among them. On the loop. */
final class ReplicaStreams {
    private final Terms terms;
    private final LongFunction<ReplicaStream> maker;
    private final Map<Long, ReplicaStream> streams = new TreeMap<>();
    /** The last change that is safe in the own store. */
    private long ownSafe;

    /**
     * Of one epoch.
     *
     * @param maker makes the stream to another store
     */
    ReplicaStreams(Terms terms, LongFunction<ReplicaStream> maker) {
        this.terms = terms;
        this.maker = maker;
    }

    /** What passes between the owner and another store. */
    ReplicaStream to(long store) {
        return streams.computeIfAbsent(store, maker::apply);
    }

    /** The same; null if nothing has passed yet. */
    @Nullable
    ReplicaStream ifAny(long store) {
        return streams.get(store);
    }

    Collection<ReplicaStream> all() {
        return streams.values();
    }

    /** The other stores of this epoch and the former one. Those that are only of the former one come first. */
    List<Long> others() {
        var others = new ArrayList<>(terms.former());
        others.removeAll(terms.replicas());
        others.addAll(terms.replicas());
        others.remove(terms.self());
        return others;
    }

    /** Nobody needs those any more that are only of the former epoch. */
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

    /** How many of the changes up to this one each other replica has not confirmed. */
    Map<Long, Long> behind(long position) {
        var behind = new TreeMap<Long, Long>();
        for (long each : terms.replicas()) {
            if (each != terms.self()) {
                behind.put(each, position - Math.max(0, to(each).acknowledged()));
            }
        }
        return behind;
    }

    /** Which nodes lack something of the changes up to this one, for people. */
    String missing(long position, LongFunction<String> names) {
        return terms.replicas().stream()
                .filter(each -> !isSynced(each) || each != terms.self() && to(each).acknowledged() < position)
                .map(names::apply)
                .collect(Collectors.joining(", "));
    }

    /** Which stores of the former epoch have not said what they have, for people. */
    String silentFormer(LongFunction<String> names) {
        return terms.former().stream()
                .filter(each -> each != terms.self() && !to(each).hasHeard())
                .map(names::apply)
                .collect(Collectors.joining(", "));
    }

    /** The own store has this change, and all before it. */
    void written(long position) {
        ownSafe = Math.max(ownSafe, position);
    }

    /** The last change that so many replicas have, and all before it; -1 if so many don't even have what was before. */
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
