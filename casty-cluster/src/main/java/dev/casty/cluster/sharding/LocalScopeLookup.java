package dev.casty.cluster.sharding;

import dev.casty.cluster.hosting.PlainEntries;
import dev.casty.cluster.hosting.ShardedEntry;
import dev.casty.cluster.hosting.StateJournal;
import dev.casty.cluster.messaging.ActorPaths;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.codec.CodecException;
import dev.casty.journal.Entry;
import dev.casty.journal.OpenJournal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Searches this node's stored states for an actor with the same name in another scope. Confined to the event loop.
 *
 * @param journal the journal of the actors without a shard, or null if this node has none
 */
record LocalScopeLookup(StateJournal sharded, @Nullable OpenJournal journal) {

    /**
     * Finds an actor of this type with the same name but another scope. Completes on any thread, with its path or null.
     */
    CompletableFuture<@Nullable String> findInOtherScope(String path, String type) {
        var name = ActorPaths.withoutScope(path);
        var found = new ArrayList<CompletableFuture<@Nullable String>>();
        ShardedName.allOf(name).forEach(each -> {
            var read = sharded.peek(each);
            boolean isAbsent =
                    read.state() == Future.State.SUCCESS && read.resultNow().isEmpty();
            if (!isAbsent && !each.key().equals(path)) {
                found.add(read.thenApply(entries -> pathIfType(type, each.key(), shardedType(entries))));
            }
        });
        if (journal != null) {
            Stream.of("/" + name, ActorPaths.pathOf(name))
                    .filter(each -> !each.equals(path))
                    .forEach(each -> found.add(journal.readAsync(each)
                            .thenApply(stored -> pathIfType(type, each, plainType(stored.entries())))));
        }
        return CompletableFuture.allOf(found.toArray(CompletableFuture[]::new))
                .handle((done, failure) -> firstOf(found));
    }

    private static @Nullable String shardedType(List<Entry> entries) {
        var encoded = ShardedEntry.encodedSpec(entries);
        return encoded == null ? null : encoded.type();
    }

    /** An actor without a shard stores its type in its first entry, along with its fields. */
    private static @Nullable String plainType(List<Entry> entries) {
        try {
            return PlainEntries.type(entries);
        } catch (CodecException unreadable) {
            return null; // reported when the actor itself is activated
        }
    }

    private static @Nullable String pathIfType(String type, String path, @Nullable String storedType) {
        return type.equals(storedType) ? path : null;
    }

    /** Ignores unreadable states, which must not prevent an activation. */
    private static @Nullable String firstOf(List<CompletableFuture<@Nullable String>> found) {
        for (var each : found) {
            var path = each.isCompletedExceptionally() ? null : each.join();
            if (path != null) {
                return path;
            }
        }
        return null;
    }
}
