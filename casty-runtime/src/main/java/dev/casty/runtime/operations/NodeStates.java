package dev.casty.runtime.operations;

import dev.casty.ActorSpec;
import dev.casty.journal.Entry;
import dev.casty.journal.KeyPage;
import dev.casty.journal.Obstacle;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Stored;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.actor.host.ShardedStates;
import dev.casty.runtime.actor.host.SystemHost;
import dev.casty.runtime.cell.Environment;
import dev.casty.runtime.storage.journal.CallbackReceipt;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The stored states of one node: those in its own journal, and in a cluster also those in shards. Thread-safe. */
record NodeStates(
        Environment environment,
        @Nullable OpenJournal own,
        @Nullable SystemHost host) {
    /** Stands for the shard of the states that are bound to this node. */
    private static final String UNSHARDED = "";
    /** Large, because a file journal visits all of its recently used keys for each page. */
    private static final int KEYS_PER_PAGE = 32_768;

    private static final int MAX_COUNTED = 10_000;

    /** The shards that this node has owned at one moment, with their tokens. */
    record Ownership(Map<String, Object> tokens, UnaryOperator<String> shardOf) {
        boolean includes(String path) {
            return tokens.containsKey(shardOf.apply(path));
        }

        /** Returns the shards that were acquired since an earlier moment. */
        Ownership since(Map<String, Object> earlier) {
            var acquired = new HashMap<>(tokens);
            acquired.entrySet().removeAll(earlier.entrySet());
            return new Ownership(acquired, shardOf);
        }
    }

    CompletableFuture<Ownership> ownership() {
        return shards().thenApply(shards -> {
            var tokens = new HashMap<>(shards.owned());
            if (!isShared()) {
                tokens.put(UNSHARDED, this);
            }
            return new Ownership(tokens, this::shardOf);
        });
    }

    /** One node searches all of a shared journal. Otherwise each node searches the actors that it owns. */
    CompletableFuture<Predicate<String>> searchedPaths() {
        return ownership().thenApply(owned -> path -> isShared() || owned.includes(path));
    }

    CompletableFuture<ShardedStates.Shards> shards() {
        return host == null
                ? CompletableFuture.completedFuture(new ShardedStates.Shards(Set.of(), Map.of()))
                : host.shardedStates().shards().thenApplyAsync(shards -> shards, environment.callbacks());
    }

    CompletableFuture<?> claim(List<String> shards) {
        return host == null || shards.isEmpty()
                ? CompletableFuture.completedFuture(true)
                : host.shardedStates().claim(shards);
    }

    /** Completes with the reason why a replica may still have old values, or with an empty string. */
    CompletableFuture<String> prepareScrub() {
        return host == null
                ? CompletableFuture.completedFuture("")
                : host.shardedStates().prepareScrub();
    }

    private String shardOf(String path) {
        return host == null ? UNSHARDED : host.shardedStates().shardOf(path);
    }

    boolean isSharded(String path) {
        return !shardOf(path).equals(UNSHARDED);
    }

    boolean mayDiverge(String path) {
        return host != null && host.shardedStates().mayDiverge(path);
    }

    boolean isShared() {
        return host != null && host.shardedStates().isShared();
    }

    @Nullable
    Duration lease() {
        return host == null ? null : host.shardedStates().lease();
    }

    String kind() {
        return own == null ? "" : own.kind();
    }

    Optional<String> obstacle() {
        return own == null ? Optional.empty() : own.obstacle().map(Obstacle::text);
    }

    private @Nullable OpenJournal listed() {
        return host == null ? own : host.shardedStates().journal();
    }

    /** Returns null for a key that doesn't hold an actor's state. */
    @Nullable
    String pathOfKey(String key) {
        return key.startsWith("/")
                ? key
                : host == null ? null : host.shardedStates().pathOfKey(key);
    }

    /** Returns the paths that a user may mean by a name or a path. */
    List<String> pathsOf(String text) {
        return Stream.concat(
                        Stream.of(text, "/" + text),
                        host == null ? Stream.empty() : host.shardedStates().pathsOf(text).stream())
                .toList();
    }

    /** Lists one page of the paths that have a state, including replicas of other nodes' actors. */
    CompletableFuture<KeyPage> paths(String cursor) {
        return paths(cursor, KEYS_PER_PAGE);
    }

    CompletableFuture<KeyPage> paths(String cursor, int limit) {
        var journal = listed();
        return journal == null
                ? CompletableFuture.completedFuture(new KeyPage(List.of(), ""))
                : journal.listKeys("", cursor, limit)
                        .thenApplyAsync(
                                page -> new KeyPage(
                                        page.keys().stream()
                                                .map(this::pathOfKey)
                                                .filter(Objects::nonNull)
                                                .toList(),
                                        page.next()),
                                environment.callbacks());
    }

    /** Counts the actors. In a large journal, the cluster's own few thousand keys make no difference. */
    CompletableFuture<Long> count() {
        var journal = listed();
        return journal == null
                ? CompletableFuture.completedFuture(0L)
                : journal.countStates()
                        .thenComposeAsync(
                                keys -> host == null || keys > MAX_COUNTED
                                        ? CompletableFuture.completedFuture(keys)
                                        : paths("")
                                                .thenApply(page -> page.isLast()
                                                        ? (long) page.keys().size()
                                                        : keys),
                                environment.callbacks());
    }

    /** Reads a state. The future may complete on a journal's thread. */
    CompletableFuture<Stored> read(String path) {
        if (host != null && isSharded(path)) {
            return host.readForInspection(path);
        }
        return own == null || isShared() || !path.equals(pathOfKey(path))
                ? CompletableFuture.completedFuture(new Stored(0, List.of()))
                : own.readAsync(path).copy();
    }

    /** See {@link ShardedStates#append}. */
    CompletableFuture<?> append(String path, Function<List<Entry>, byte[]> change) {
        if (host != null && isSharded(path)) {
            return host.shardedStates().append(path, change);
        }
        return read(path)
                .thenComposeAsync(
                        stored -> append(path, stored.sequence() + 1, change.apply(stored.entries())),
                        environment.callbacks());
    }

    private CompletableFuture<Boolean> append(String path, long sequence, byte[] payload) {
        if (own == null || payload.length == 0) {
            return CompletableFuture.completedFuture(false);
        }
        var written = new CompletableFuture<Boolean>();
        own.append(path, sequence, Entry.Kind.CHANGE, payload, CallbackReceipt.completing(written));
        environment.wakeAt(WakeTime.of(payload), own);
        return written;
    }

    /** See {@link ShardedStates#activate}. Does nothing for an actor without a shard. */
    CompletableFuture<?> activate(String path, @Nullable ActorSpec<?> spec) {
        return host == null || !isSharded(path)
                ? CompletableFuture.completedFuture(true)
                : host.shardedStates().activate(path, spec).thenApplyAsync(_ -> true, environment.callbacks());
    }
}
