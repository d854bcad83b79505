package dev.casty.runtime.operations;

import dev.casty.StateException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.journal.Entry;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.Barrier;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.cell.Cell;
import dev.casty.runtime.cell.CellRepairs;
import dev.casty.runtime.durable.fields.StateTracker;
import dev.casty.runtime.durable.inspection.StoredState;
import dev.casty.runtime.storage.readmodel.LogRecord;
import dev.casty.spi.ActorType;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.KeyType;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** One node's share of erasures and bulk migrations. Thread-safe. */
record NodeRewrites(ActorAccess actors) {

    private static final int MAX_PROBLEM_LENGTH = 300;

    /**
     * A stored state of the class that is being migrated.
     *
     * @param problem why it can't be migrated, a note on the fields that it {@linkplain #lacksFields lacks}, or an empty string
     */
    record Version(String path, int version, String problem) {
        private static final String LACKS = "the migration gets null or zero for ";

        /** Whether the state can be migrated, but has never stored a field that a migration takes. */
        boolean lacksFields() {
            return problem.startsWith(LACKS);
        }

        static void write(Packer out, Version state) {
            out.packString(state.path);
            out.packInt(state.version);
            out.packString(state.problem);
        }

        static Version read(Unpacker in) {
            return new Version(in.unpackString(), in.unpackInt(), in.unpackString());
        }
    }

    /** Answers with the versions among one page of this node's states, and the cursor of the next page. */
    CompletableFuture<byte[]> versions(String stableName, String cursor) {
        var type = actors.classes().find(stableName);
        if (type == null) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException(actors.classes().problem(stableName)));
        }
        return StateScan.answer(
                actors,
                cursor,
                path -> type.key() == null || KeyType.isKey(type, LogRecord.emitterOf(path)),
                (path, entries) -> version(type, path, entries),
                Version::write);
    }

    private Optional<Version> version(ActorType<?, ?> type, String path, List<Entry> entries) {
        var state = StoredState.of(entries);
        var current = Objects.requireNonNull(type.state(), "state");
        if (state.isTombstone() || state.fields().isEmpty() || !state.type().equals(type.stableName())) {
            return Optional.empty();
        }
        var problem = state.version() > current.version() ? "its version is later than this release's" : "";
        try {
            if (state.version() < current.version()) {
                var tracker = new StateTracker<>(current, actors.environment().surroundings(path));
                entries.forEach(each -> tracker.load(each.payload()));
                var lacking = tracker.checkMigration();
                problem = lacking.isEmpty() ? "" : Version.LACKS + String.join(", ", lacking);
            }
        } catch (StateException e) {
            problem = Descriptions.abbreviate(String.valueOf(e.getMessage()), MAX_PROBLEM_LENGTH);
        }
        return Optional.of(new Version(path, state.version(), problem));
    }

    /**
     * Answers with a list for each path: empty if its actor is not in memory here, and otherwise with the reason for a failure or
     * an empty string. The request is one that {@link Rewrites} has written.
     */
    CompletableFuture<byte[]> rewrite(Unpacker request) {
        var paths = AdminWire.readStrings(request);
        int version = request.unpackInt();
        if (!request.hasRemaining()) {
            return forEach(paths, Rewrites.actorMillis(version), cell -> rewrite(cell, version));
        }
        var receiver = request.unpackString();
        return forEach(paths, Rewrites.RELAY_MILLIS, cell -> CellRepairs.eraseRelayed(cell, receiver));
    }

    private CompletableFuture<byte[]> forEach(
            List<String> paths, long timeoutMillis, Function<Cell, CompletableFuture<String>> rewrite) {
        return AsyncSteps.forAll(
                        paths,
                        path -> cell(path)
                                .thenCompose(cell -> cell.isEmpty()
                                        ? CompletableFuture.completedFuture(List.<String>of())
                                        : actors.steps()
                                                .within(timeoutMillis, "the actor", rewrite.apply(cell.get()))
                                                .thenApply(List::of))
                                .exceptionally(failure -> List.of(AsyncSteps.reason(failure))))
                .thenApply(
                        results -> AdminWire.encode(out -> results.forEach(each -> AdminWire.writeStrings(out, each))));
    }

    private CompletableFuture<Optional<Cell>> cell(String path) {
        var name = LogRecord.emitterOf(path);
        var key = actors.classes().keyOf(name);
        if (key != null && actors.environment().activatesKeys()) {
            var started = new CompletableFuture<Boolean>();
            var target = GeneratedRef.of(key.ref(actors.environment().system(), name))
                    .target();
            ((ActorEndpoint) target).deliver(new Barrier(() -> started.complete(true)));
            return started.thenCompose(_ -> activeCell(path)); // in the same task, or the actor may be evicted
        }
        return actors.states()
                .activate(path, key == null ? null : key.spec(name))
                .thenCompose(_ -> activeCell(path));
    }

    private CompletableFuture<Optional<Cell>> activeCell(String path) {
        var result = new CompletableFuture<Optional<Cell>>();
        var cell = actors.cell(path);
        if (cell == null && path.lastIndexOf('/') == 0) {
            actors.environment().reactivateTopLevel(path, found -> result.complete(Optional.ofNullable(found)));
        } else {
            result.complete(Optional.ofNullable(cell));
        }
        return result;
    }

    private CompletableFuture<String> rewrite(Cell cell, int version) {
        var state = cell.actorType().state();
        if (state == null || state.revertsTo() < version) {
            return CompletableFuture.completedFuture("its node runs a release that doesn't store version " + version);
        }
        var rewritten = CellRepairs.rewrite(cell, version == 0);
        // An outdated state was not in use, and a million of them must not stay in memory.
        return version == 0
                ? rewritten
                : rewritten.thenCompose(problem -> CellRepairs.passivate(cell).thenApply(_ -> problem));
    }
}
