package dev.casty.runtime.operations;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.runtime.durable.spec.TypeIndex;
import dev.casty.runtime.operations.AdminWire.Call;
import dev.casty.runtime.storage.readmodel.LogRecord;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Activates actors wherever they belong, and has their nodes rewrite them. Thread-safe. */
record Rewrites(NodeCalls calls, ActorAccess actors, Supplier<TypeIndex> types) {
    /** The name of the actor that delivers the messages of the transactional outbox. */
    static final String OUTBOX_RELAY = "casty_outbox";

    private static final String RELAY_CLASS = "casty.OutboxRelay";

    /** Generous, because the relay may have to recover a large backlog first, and a timeout fails a handler. */
    static final long RELAY_MILLIS = 15_000;

    /** An erasure waits for the relay, and also rewrites the actor's logged events and its state. */
    private static final long ERASURE_MILLIS = 2 * RELAY_MILLIS;

    /** Returns how long a node waits for an actor that is being rewritten to a version, or erased if that is 0. */
    static long actorMillis(int version) {
        return version == 0 ? ERASURE_MILLIS : ActorAccess.JOURNAL_MILLIS;
    }

    /**
     * Returns the problem of each actor whose state could not be rewritten.
     *
     * @param version the version that the states must have afterward, or 0 for an erasure
     */
    CompletableFuture<List<String>> rewrite(List<String> names, int version) {
        var paths = names.stream().map(this::pathOf).toList();
        Consumer<Packer> arguments = out -> {
            AdminWire.writeStrings(out, paths);
            out.packInt(version);
        };
        return calls.send(calls.nodesOf(paths), Call.REWRITE, arguments, actorMillis(version) + NodeCalls.MARGIN_MILLIS)
                .thenApply(answers -> paths.stream()
                        .flatMap(path -> problem(path, answers).stream())
                        .toList());
    }

    /**
     * Activates a keyed actor, commits its state and passivates it again, unless it can't start. Fails with a
     * {@link JournalUnavailableException} for any other problem, such as a shard without an owner.
     */
    CompletableFuture<?> store(String name) {
        return rewrite(List.of(name), 1).thenAccept(problems -> {
            for (var each : problems) {
                if (!AdminWire.meansNotRunning(each)) {
                    throw new JournalUnavailableException(each + "; it is safe to retry", null);
                }
            }
        });
    }

    /** Has the relay of the outbox erase its messages for one receiver, and returns the problem if that fails. */
    CompletableFuture<List<String>> eraseInOutbox(String receiver) {
        // A lookup by name also finds the class where the listings can't be enumerated.
        if (actors.classes().find(RELAY_CLASS) == null
                || LogRecord.emitterOf(receiver).equals(OUTBOX_RELAY)) {
            return CompletableFuture.completedFuture(List.of());
        }
        var relay = pathOf(OUTBOX_RELAY);
        Consumer<Packer> arguments = out -> {
            AdminWire.writeStrings(out, List.of(relay));
            out.packInt(1);
            out.packString(receiver);
        };
        return calls.send(calls.nodesOf(List.of(relay)), Call.REWRITE, arguments, RELAY_MILLIS)
                .thenApply(answers -> problem(relay, answers).stream().toList());
    }

    /** Consumes the next result of each node. */
    private static Optional<String> problem(String path, NodeCalls.Answers answers) {
        var results = answers.readLists(Unpacker::unpackString);
        var absence = answers.gaps().isEmpty() ? AdminWire.CANT_START : String.join("; ", answers.gaps());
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
