package dev.casty.cluster.replicas;

import dev.casty.cluster.replication.ReplicaName;
import dev.casty.cluster.routing.ActorPaths;
import dev.casty.codec.CodecException;
import dev.casty.journal.Entry;
import dev.casty.journal.OpenJournal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Searches this node's stored states for an actor with the same name in another scope. Confined to the event loop.
 *
 * @param journal the journal of the actors without replicas, or null if this node has none
 */
record KeptStates(StateJournal replicated, @Nullable OpenJournal journal) {

    /**
     * Finds an actor of this type with the same name but another scope. Completes on any thread, with its path or null.
     */
    CompletableFuture<@Nullable String> findOther(String path, String type) {
        var name = ActorPaths.withoutScope(path);
        var found = new ArrayList<CompletableFuture<@Nullable String>>();
        ReplicaName.allOf(name)
                .filter(each -> !each.key().equals(path))
                .forEach(each -> found.add(
                        replicated.peek(each).thenApply(copy -> ifOf(type, each.key(), replicatedType(copy)))));
        if (journal != null) {
            Stream.of("/" + name, ActorPaths.pathOf(name))
                    .filter(each -> !each.equals(path))
                    .forEach(each -> found.add(journal.readAsync(each)
                            .thenApply(stored -> ifOf(type, each, plainType(stored.entries())))));
        }
        return CompletableFuture.allOf(found.toArray(CompletableFuture[]::new))
                .handle((done, failure) -> firstOf(found));
    }

    private static @Nullable String replicatedType(List<Entry> copy) {
        var encoded = ReplicatedEntry.encodedSpec(copy);
        return encoded == null ? null : encoded.type();
    }

    /** An actor without replicas stores its type in its first entry, along with its fields. */
    private static @Nullable String plainType(List<Entry> entries) {
        try {
            return PlainEntries.type(entries);
        } catch (CodecException unreadable) {
            return null; // reported when the actor itself is activated
        }
    }

    private static @Nullable String ifOf(String type, String path, @Nullable String known) {
        return type.equals(known) ? path : null;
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
