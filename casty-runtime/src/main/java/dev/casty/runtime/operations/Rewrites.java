package dev.casty.runtime.operations;

import dev.casty.runtime.durable.spec.TypeIndex;
import dev.casty.runtime.operations.AdminWire.Call;
import dev.casty.runtime.storage.readmodel.LogRecord;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Activates actors wherever they belong, and has their nodes rewrite them. Thread-safe. */
record Rewrites(NodeCalls calls, ActorAccess actors, Supplier<TypeIndex> types) {

    /**
     * Returns the problem of each actor whose state could not be rewritten.
     *
     * @param version the version that the states must have afterward, or 0 for an erasure
     */
    CompletableFuture<List<String>> rewrite(List<String> names, int version) {
        var paths = names.stream().map(this::pathOf).toList();
        boolean isLocal = paths.stream().allMatch(each -> each.startsWith("/"));
        return calls.send(isLocal ? List.of(calls.self()) : calls.all(), Call.REWRITE, out -> {
                    AdminWire.writeStrings(out, paths);
                    out.packInt(version);
                })
                .thenApply(answers -> paths.stream()
                        .flatMap(path -> problem(path, answers).stream())
                        .toList());
    }

    /** Consumes the next result of each node. */
    private static Optional<String> problem(String path, NodeCalls.Answers answers) {
        var results = answers.bodies().values().stream()
                .flatMap(in -> AdminWire.readStrings(in).stream())
                .toList();
        var absence = answers.gaps().isEmpty()
                ? "it can't start, or is neither keyed nor in memory"
                : String.join("; ", answers.gaps());
        return results.contains("")
                ? Optional.empty()
                : Optional.of(path + ": " + (results.isEmpty() ? absence : results.getFirst()));
    }

    String pathOf(String nameOrPath) {
        var name = LogRecord.emitterOf(nameOrPath);
        var key = actors.classes().keyOf(name);
        return key == null
                ? nameOrPath
                : key.ref(actors.environment().system(), name).path();
    }
}
