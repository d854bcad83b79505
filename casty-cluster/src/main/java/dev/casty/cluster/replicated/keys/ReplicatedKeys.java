package dev.casty.cluster.replicated.keys;

import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.journal.KeyPage;
import dev.casty.runtime.readmodel.keys.BlockingReads;
import dev.casty.runtime.readmodel.keys.StoredKeys;
import dev.casty.spi.KeyType;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a class whose states are replicated. No node has all of them, so a listing visits every shard. A key
 * never changes its shard, and a page continues after the last key, so a failover neither skips nor repeats any.
 *
 * @param scope the identity of an actor with an empty name, which determines the shards
 */
public record ReplicatedKeys(KeyType<?> key, ShardedName scope, KeyQueries queries, BlockingReads reads)
        implements StoredKeys {

    /** A shard that was never used must first get an owner, which takes several round trips. */
    private static final int CONCURRENT_QUERIES = 16;

    @Override
    public boolean hasState(String name) {
        var actor = new ShardedName(scope.consistency(), scope.replicas(), name);
        var query = new KeyQuery(actor.shard(), key.type().stableName(), actor.key(), "", true);
        return !reads.await(queries.run(query)).keys().isEmpty();
    }

    @Override
    public Supplier<@Nullable List<String>> pages() {
        return new Listing()::next;
    }

    private record Pending(KeyQuery query, CompletableFuture<KeyPage> page) {}

    private final class Listing {
        private final Deque<Pending> pending = new ArrayDeque<>();
        private int nextShard;

        @Nullable
        List<String> next() {
            while (pending.size() < CONCURRENT_QUERIES && nextShard < Shard.COUNT) {
                var shard = new Shard(scope.consistency(), scope.replicas(), nextShard++);
                start(new KeyQuery(shard, key.type().stableName(), scope.key() + key.prefix(), "", false));
            }
            var first = pending.poll();
            if (first == null) {
                return null;
            }
            var page = await(first);
            if (!page.isLast()) {
                start(first.query().next(page));
            }
            return page.keys().stream()
                    .map(each -> ShardedName.parse(each).name())
                    .filter(name -> key.parse(name) != null)
                    .toList();
        }

        private KeyPage await(Pending first) {
            try {
                // A query that was started ahead may have failed in an outage that is over by now.
                return reads.await(first.page().isCompletedExceptionally() ? queries.run(first.query()) : first.page());
            } catch (RuntimeException e) {
                pending.addFirst(first);
                throw e;
            }
        }

        private void start(KeyQuery query) {
            pending.add(new Pending(query, queries.run(query)));
        }
    }
}
