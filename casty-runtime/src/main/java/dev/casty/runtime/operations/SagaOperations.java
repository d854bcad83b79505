package dev.casty.runtime.operations;

import dev.casty.ActorFailedException;
import dev.casty.AskException;
import dev.casty.codec.Codecs;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.inspect.SagaOverview;
import dev.casty.journal.Entry;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.dispatch.Completions;
import dev.casty.runtime.durable.inspection.StoredState;
import dev.casty.runtime.storage.readmodel.LogRecord;
import dev.casty.saga.Resolve;
import dev.casty.saga.SagaStatus;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.KeyType;
import dev.casty.spi.SagaActor;
import dev.casty.spi.SagaProgress;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Lists stored sagas, and sends them an operator's commands. Thread-safe. */
record SagaOperations(NodeCalls calls, ActorAccess actors) {
    private static final int MAX_PATHS = 20;
    /** Keeps a page of waiting sagas within the size of an admin reply. */
    private static final int MAX_REASON_LENGTH = 200;

    private record Position(String actorType, SagaStatus.Phase phase, String step) {
        static final Comparator<Position> ORDER = Comparator.comparing(Position::actorType)
                .thenComparing(Position::phase)
                .thenComparing(Position::step);
    }

    /** @param waitsFor why the saga needs an operator, or empty if it doesn't */
    private record Found(String path, Position position, Instant since, String waitsFor) {
        static final Comparator<Found> ORDER =
                Comparator.comparing(Found::since).thenComparing(Found::path);

        static void write(Packer out, Found saga) {
            AdminWire.writeStrings(
                    out,
                    List.of(
                            saga.path,
                            saga.position.actorType(),
                            saga.position.phase().name(),
                            saga.position.step(),
                            saga.since.toString(),
                            saga.waitsFor));
        }

        static Found read(Unpacker in) {
            var parts = AdminWire.readStrings(in);
            return new Found(
                    parts.get(0),
                    new Position(parts.get(1), SagaStatus.Phase.valueOf(parts.get(2)), parts.get(3)),
                    Instant.parse(parts.get(4)),
                    parts.get(5));
        }

        void report(Consumer<SagaOverview.Waiting> waiting) {
            if (!waitsFor.isEmpty()) {
                waiting.accept(new SagaOverview.Waiting(
                        path, position.actorType(), position.phase(), position.step(), waitsFor, since));
            }
        }
    }

    CompletableFuture<SagaOverview> overview(@Nullable Consumer<SagaOverview.Waiting> waiting) {
        var counts = new HashMap<Position, Long>();
        var oldest = new TreeMap<Position, TreeSet<Found>>(Position.ORDER);
        var gaps = new LinkedHashSet<String>();
        return new StateScan(calls, actors.states().isShared(), gaps::add)
                .run(AdminWire.Call.SAGAS, "", Found::read, page -> {
                    for (var each : page) {
                        if (waiting != null) {
                            each.report(waiting);
                        }
                        counts.merge(each.position(), 1L, Long::sum);
                        var first = oldest.computeIfAbsent(each.position(), _ -> new TreeSet<>(Found.ORDER));
                        if (first.add(each) && first.size() > MAX_PATHS) {
                            first.pollLast();
                        }
                    }
                    return CompletableFuture.completedFuture(true);
                })
                .thenApply(_ -> new SagaOverview(
                        oldest.entrySet().stream()
                                .map(each -> new SagaOverview.Group(
                                        each.getKey().actorType(),
                                        each.getKey().phase(),
                                        each.getKey().step(),
                                        counts.getOrDefault(each.getKey(), 0L),
                                        each.getValue().first().since(),
                                        each.getValue().stream()
                                                .map(Found::path)
                                                .toList()))
                                .toList(),
                        List.copyOf(gaps)));
    }

    /** Answers with one page of this node's sagas. */
    static CompletableFuture<byte[]> answer(ActorAccess actors, String cursor) {
        return StateScan.answer(
                actors, cursor, path -> keyOf(actors, path) != null, SagaOperations::read, Found::write);
    }

    private static @Nullable KeyType<?> keyOf(ActorAccess actors, String path) {
        var key = actors.classes().keyOf(LogRecord.emitterOf(path));
        return key != null && SagaActor.class.isAssignableFrom(key.type().actorClass()) ? key : null;
    }

    /** Reads the status from the stored {@link SagaProgress}, whose components are keys of MessagePack maps. */
    private static Optional<Found> read(String path, List<Entry> entries) {
        var state = StoredState.of(entries);
        var progress = state.isTombstone() ? new byte[0] : state.base(SagaProgress.FIELD);
        if (progress.length <= 1) {
            return Optional.empty();
        }
        var position = new Position(
                StoredState.withoutPackage(state.type()),
                SagaStatus.Phase.valueOf(ofStatus(progress, "phase").unpackString()),
                ofStatus(progress, "step").unpackString());
        return Optional.of(new Found(
                path,
                position,
                Codecs.INSTANT.read(ofStatus(progress, "since")),
                waitsFor(OutcomeCodec.operatorReasonIn(
                        ofStatus(progress, "reason").unpackString()))));
    }

    private static String waitsFor(String why) {
        return why.codePointCount(0, why.length()) <= MAX_REASON_LENGTH
                ? why
                : why.substring(0, why.offsetByCodePoints(0, MAX_REASON_LENGTH)) + "...";
    }

    private static Unpacker ofStatus(byte[] progress, String component) {
        var in = AdminWire.reader(progress);
        for (var key : List.of("status", component)) {
            in.unpackMapHeader();
            while (!in.unpackKey().equals(key)) {
                in.skip();
            }
        }
        return in;
    }

    CompletableFuture<SagaStatus> resolve(String path, Resolve decision) {
        return refOf(path)
                .askUntypedAsync(decision, null)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(explain(path, failure)))
                .thenApply(SagaStatus.class::cast);
    }

    /** Turns the failures that have changed nothing into an {@link IllegalStateException} with the reason. */
    private static Throwable explain(String path, Throwable failure) {
        var cause = Completions.unwrap(failure);
        if (cause instanceof AskException ask && !ask.mayHaveBeenProcessed()) {
            return new IllegalStateException(path + " did not receive the decision: " + ask.getMessage(), ask);
        }
        var refusal = cause instanceof ActorFailedException ? cause.getCause() : null;
        return refusal instanceof IllegalStateException || refusal instanceof NoSuchElementException
                ? new IllegalStateException(refusal.getMessage(), cause)
                : failure;
    }

    GeneratedRef refOf(String path) {
        var key = keyOf(actors, path);
        if (key == null) {
            throw new IllegalArgumentException("path must name a saga of this program, but was " + path);
        }
        return GeneratedRef.of(key.ref(actors.environment().system(), LogRecord.emitterOf(path)));
    }
}
