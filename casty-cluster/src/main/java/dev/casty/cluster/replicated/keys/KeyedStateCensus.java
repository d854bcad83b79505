package dev.casty.cluster.replicated.keys;

import dev.casty.ActorSpec;
import dev.casty.cluster.hosting.ShardedEntry;
import dev.casty.cluster.hosting.StateJournal;
import dev.casty.cluster.routing.ClusteredActorFactory;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.transport.Loop;
import dev.casty.journal.Entry;
import dev.casty.spi.KeyType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Estimates how many keyed states this node's replicas hold in each scope. A name that looks like a key proves nothing,
 * because its actor may be deleted, of another class, or spawned with an explicit scope. The census therefore reads a
 * few states of each class and shard, and extrapolates. Confined to the event loop.
 *
 * @param storedShards the shards of which this node holds replicas
 * @param keysFrom the sorted keys of a shard, starting at a given key
 */
public record KeyedStateCensus(
        Supplier<Stream<Shard>> storedShards,
        BiFunction<Shard, String, Stream<String>> keysFrom,
        StateJournal journal,
        ClusteredActorFactory factory,
        Loop loop) {
    private static final int SAMPLE_SIZE = 4;
    private static final int SHARDS_PER_TASK = 16;

    /** The actors of one keyed class in one scope. */
    record ScopedClass(KeyType<?> key, ShardedName scope) {}

    /** Returns the shards that may hold keyed states. */
    List<Shard> shards() {
        return storedShards.get().filter(each -> !each.isForSingletons()).toList();
    }

    /** Returns a shard's scope, as the identity of an actor with an empty name. */
    static ShardedName scopeOf(Shard shard) {
        return new ShardedName(shard.consistency(), shard.replicas(), "");
    }

    /**
     * Counts the states in some shards, and reports the classes that have any.
     *
     * @param classes returns the classes to count in a scope
     */
    void count(
            List<Shard> shards,
            Function<ShardedName, List<KeyType<?>>> classes,
            Consumer<Map<ScopedClass, Long>> done) {
        countNext(shards.stream().sorted().iterator(), classes, new HashMap<>(), done);
    }

    private void countNext(
            Iterator<Shard> shards,
            Function<ShardedName, List<KeyType<?>>> classes,
            Map<ScopedClass, Long> totals,
            Consumer<Map<ScopedClass, Long>> done) {
        var estimates = new ArrayList<CompletableFuture<?>>();
        for (int i = 0; i < SHARDS_PER_TASK && estimates.isEmpty() && shards.hasNext(); i++) {
            var shard = shards.next();
            for (var key : classes.apply(scopeOf(shard))) {
                var names = namesOf(key, shard);
                if (!names.isEmpty()) {
                    estimates.add(estimate(
                            key,
                            names,
                            states -> totals.merge(new ScopedClass(key, scopeOf(shard)), states, Long::sum)));
                }
            }
        }
        if (estimates.isEmpty() && !shards.hasNext()) {
            done.accept(totals);
            return;
        }
        var _ = CompletableFuture.allOf(estimates.toArray(CompletableFuture[]::new))
                .whenComplete((_, failure) -> loop.execute(() -> countNext(shards, classes, totals, done)));
    }

    private List<ShardedName> namesOf(KeyType<?> key, Shard shard) {
        var prefix = scopeOf(shard).key() + key.prefix();
        return keysFrom.apply(shard, prefix)
                .takeWhile(each -> each.startsWith(prefix))
                .map(ShardedName::parse)
                .filter(each -> !each.isChild() && key.parse(each.name()) != null)
                .toList();
    }

    /** Reports the estimate on the loop, unless it is zero. A state that can't be read doesn't count. */
    private CompletableFuture<?> estimate(KeyType<?> key, List<ShardedName> names, Consumer<Long> found) {
        var sample = names.stream()
                .limit(SAMPLE_SIZE)
                .map(each -> journal.peek(each)
                        .thenApplyAsync(entries -> isKeyedState(key.spec(each.name()), entries), loop::execute)
                        .exceptionally(unreadable -> false))
                .toList();
        return CompletableFuture.allOf(sample.toArray(CompletableFuture[]::new))
                .thenRunAsync(
                        () -> {
                            long hits = sample.stream()
                                    .filter(CompletableFuture::join)
                                    .count();
                            if (hits > 0) {
                                found.accept(names.size() * hits / sample.size());
                            }
                        },
                        loop::execute);
    }

    /** The spec that a key implies has the class's idle time, which tells it from the spec of an explicit spawn. */
    private boolean isKeyedState(ActorSpec<?> implied, List<Entry> entries) {
        var stored = ShardedEntry.encodedSpec(entries);
        return stored != null
                && ShardedEntry.isStateOf(implied.type().stableName(), entries)
                && (stored.bytes().length == 0
                        || implied.passivateAfter().orElseThrow().equals(factory.passivateAfter(stored)));
    }
}
