package dev.casty.runtime.operations;

import dev.casty.Health;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.inspect.ActorState;
import dev.casty.inspect.NodeReport;
import dev.casty.runtime.cell.Cell;
import dev.casty.runtime.cell.CellRepairs;
import dev.casty.runtime.durable.effects.repair.ActorRepair;
import dev.casty.runtime.durable.effects.repair.ActorRepair.Outcome;
import dev.casty.runtime.durable.effects.repair.RepairableEffects;
import dev.casty.runtime.durable.inspection.CastyVersion;
import dev.casty.runtime.operations.NodeStates.Ownership;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Answers admin requests for the actors that this node owns. Thread-safe. */
final class NodeOperations {
    /** How long a view waits for background work before it shows what it has. */
    private static final long WAIT_MILLIS = 600;

    /** The wait while an earlier view's refresh is still running, since the next one is then unlikely to be in time. */
    private static final long SHORT_WAIT_MILLIS = 100;

    private final ActorAccess actors;
    private final NodeStates states;
    private final AsyncSteps steps;
    private final EffectIndex index;
    private final RepairableEffects projections;
    private final NodeSearch search;
    private final long startNanos;
    private final Scrubber scrubber;
    private volatile CompletableFuture<?> overdueRefresh = CompletableFuture.completedFuture(true);

    NodeOperations(ActorAccess actors, EffectIndex index, RepairableEffects projections, Scrubber scrubber) {
        this.projections = projections;
        this.scrubber = scrubber;
        this.actors = actors;
        this.index = index;
        states = actors.states();
        steps = actors.steps();
        search = new NodeSearch(actors);
        startNanos = steps.nanoTime();
    }

    CompletableFuture<byte[]> answer(byte[] request) {
        return steps.start(() -> dispatch(AdminWire.reader(request)));
    }

    private CompletableFuture<byte[]> dispatch(Unpacker in) {
        return switch (AdminWire.Call.valueOf(in.unpackString())) {
            case SHARDS -> shards(AdminWire.readStrings(in));
            case EFFECTS -> encode(effects(EffectQuery.read(in)), (out, matches) -> matches.write(out));
            case REPAIR -> repair(AdminWire.readList(in, ReportCodec::readRepair));
            case RESTART -> control(in.unpackString(), CellRepairs::restart);
            case PASSIVATE -> control(in.unpackString(), CellRepairs::passivate);
            case FIND ->
                encode(
                        search.exact(in.unpackString()),
                        (out, found) -> AdminWire.writeList(out, found, ReportCodec::writeMatch));
            case SEARCH ->
                encode(
                        search.next(in.unpackString(), NodeSearch.Position.read(in), in.unpackInt()),
                        (out, found) -> found.write(out));
            case STATE -> state(in.unpackString(), in.unpackInt());
            case SAGAS -> {
                in.unpackString(); // a scan's argument
                yield SagaOperations.answer(actors, in.unpackString());
            }
            case VERSIONS -> new NodeRewrites(actors).versions(in.unpackString(), in.unpackString());
            case REWRITE -> new NodeRewrites(actors).rewrite(in);
            case SCRUB -> CompletableFuture.completedFuture(scrubber.answer(Scrubber.Step.valueOf(in.unpackString())));
            case NODE -> encode(report(), ReportCodec::writeNode);
        };
    }

    private static <T> CompletableFuture<byte[]> encode(CompletableFuture<T> result, BiConsumer<Packer, T> writer) {
        return result.thenApply(value -> AdminWire.encode(out -> writer.accept(out, value)));
    }

    private CompletableFuture<byte[]> shards(List<String> toClaim) {
        var claimed = steps.within(WAIT_MILLIS, "the coordination store", states.claim(toClaim))
                .handle((_, late) -> true);
        return encode(claimed.thenCompose(_ -> states.shards()), (out, shards) -> {
            AdminWire.writeStrings(out, shards.stored());
            AdminWire.writeStrings(out, shards.owned().keySet());
        });
    }

    private CompletableFuture<EffectMatches> effects(EffectQuery query) {
        return effectsOfActors(query).thenApply(matches -> matches.addUnordered(projections.list(actors.node())));
    }

    private CompletableFuture<EffectMatches> effectsOfActors(EffectQuery query) {
        var matches = new EffectMatches(query);
        states.obstacle().ifPresent(matches.gaps::add);
        var path = query.filter().actor();
        if (!path.isEmpty()) {
            return states.ownership()
                    .thenCompose(owned -> owned.includes(path)
                            ? actors.list(path, true, new WindowedReads(steps))
                                    .thenApply(
                                            listed -> matches.addAll(List.of(EffectPosition.sorted(listed.effects()))))
                            : CompletableFuture.completedFuture(matches));
        }
        var scan = index.includeNewShards();
        CompletableFuture<?> refresh =
                query.continuesRepair() ? scan : CompletableFuture.allOf(scan, index.includeChanges());
        long waitMillis = overdueRefresh.isDone() ? WAIT_MILLIS : SHORT_WAIT_MILLIS;
        return steps.within(waitMillis, "the index", refresh.copy()).handle((_, failure) -> {
            if (refresh.isCompletedExceptionally()) {
                matches.gaps.add("its stored actors can't be indexed: " + AsyncSteps.reason(refresh.exceptionNow()));
            } else if (!refresh.isDone()) {
                if (waitMillis == WAIT_MILLIS) {
                    overdueRefresh = refresh;
                }
                matches.isIndexing = !scan.isDone();
                matches.gaps.add(
                        matches.isIndexing
                                ? "it is still indexing its actors"
                                : "its latest changes are not indexed yet");
            }
            matches.gaps.addAll(index.gaps());
            return matches.addAll(
                    index.from(query.continuesRepair() ? query.after().actor() : ""));
        });
    }

    /** Answers each request with a list that has its outcome, or is empty if the actor is not this node's. */
    private CompletableFuture<byte[]> repair(List<ActorRepair> repairs) {
        var reads = new WindowedReads(steps);
        // The rest is reported as unfinished in time for the caller, which then repeats it.
        long deadlineNanos = steps.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ActorAccess.JOURNAL_MILLIS / 2);
        return encode(
                states.ownership()
                        .thenCompose(owned -> AsyncSteps.forAll(
                                repairs,
                                each -> isHere(each, owned)
                                        ? repair(each, reads, deadlineNanos).thenApply(List::of)
                                        : CompletableFuture.completedFuture(List.<Outcome>of()))),
                (out, outcomes) -> outcomes.forEach(each -> AdminWire.writeList(out, each, ReportCodec::writeOutcome)));
    }

    private CompletableFuture<Outcome> repair(ActorRepair repair, WindowedReads reads, long deadlineNanos) {
        return projections.includes(repair.path())
                ? steps.within(ActorAccess.JOURNAL_MILLIS, "the event log", projections.repair(repair))
                        .exceptionally(failure -> Outcome.unfinished(AsyncSteps.reason(failure)))
                : actors.repair(repair, reads, deadlineNanos);
    }

    private boolean isHere(ActorRepair repair, Ownership owned) {
        return states.isSharded(repair.path())
                ? owned.includes(repair.path())
                : repair.effects().getFirst().node().equals(actors.node());
    }

    /** Answers with a list that has the action's result, or is empty if the actor is not in memory here. */
    private CompletableFuture<byte[]> control(String path, Function<Cell, CompletableFuture<String>> action) {
        var cell = actors.cell(path);
        CompletableFuture<List<String>> result = cell == null
                ? CompletableFuture.completedFuture(List.of())
                : steps.within(ActorAccess.JOURNAL_MILLIS, "it is in a handler, and", action.apply(cell))
                        .exceptionally(AsyncSteps::reason)
                        .thenApply(List::of);
        return encode(result, AdminWire::writeStrings);
    }

    /** Answers with whether this node owns the actor's shard, and a list that has the state if it is here. */
    private CompletableFuture<byte[]> state(String path, int maxBytes) {
        return states.ownership()
                .thenCompose(owned -> encode(
                        owned.includes(path)
                                ? read(path)
                                : CompletableFuture.completedFuture(Optional.<ActorState>empty()),
                        (out, state) -> {
                            out.packBoolean(states.isSharded(path) && owned.includes(path));
                            AdminWire.writeList(
                                    out,
                                    state.stream()
                                            .map(each -> StateReport.shrink(each, maxBytes))
                                            .toList(),
                                    ReportCodec::writeState);
                        }));
    }

    CompletableFuture<Optional<ActorState>> read(String path) {
        return actors.read(path)
                .thenApply(stored -> stored.entries().isEmpty()
                        ? Optional.empty()
                        : Optional.of(StateReport.of(path, stored, actors)));
    }

    private CompletableFuture<NodeReport> report() {
        return steps.within(WAIT_MILLIS, "the journal", states.count())
                .exceptionally(failure -> -1L)
                .thenApply(count -> new NodeReport(
                        actors.node(),
                        true,
                        CastyVersion.VALUE,
                        Duration.ofMillis(steps.millisSince(startNanos)),
                        states.lease(),
                        states.kind(),
                        states.isShared(),
                        count,
                        actors.environment().system().health().reasons().stream()
                                .map(Health.Reason::text)
                                .toList()));
    }
}
