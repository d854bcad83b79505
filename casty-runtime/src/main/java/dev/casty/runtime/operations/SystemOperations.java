package dev.casty.runtime.operations;

import dev.casty.backup.BackupResult;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.inspect.ActorState;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectPage;
import dev.casty.inspect.EffectReport;
import dev.casty.inspect.LoggedEvent;
import dev.casty.inspect.MigrationResult;
import dev.casty.inspect.NodeReport;
import dev.casty.inspect.Operations;
import dev.casty.inspect.RepairAction;
import dev.casty.inspect.RepairResult;
import dev.casty.inspect.SagaOverview;
import dev.casty.inspect.StoredActorPage;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.actor.host.SystemHost;
import dev.casty.runtime.cell.ActorTree;
import dev.casty.runtime.cell.Environment;
import dev.casty.runtime.durable.effects.repair.ActorClasses;
import dev.casty.runtime.durable.effects.repair.RepairableEffects;
import dev.casty.runtime.durable.inspection.StoredState;
import dev.casty.runtime.durable.spec.TypeIndex;
import dev.casty.runtime.operations.AdminWire.Call;
import dev.casty.runtime.operations.backup.Backups;
import dev.casty.runtime.storage.readmodel.LogRecord;
import dev.casty.saga.Abort;
import dev.casty.saga.Cancel;
import dev.casty.saga.Resolve;
import dev.casty.saga.Resume;
import dev.casty.saga.SagaStatus;
import dev.casty.telemetry.Figure;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The {@link Operations} of one system, and the entry point for the admin requests of other nodes. */
public final class SystemOperations implements Operations {
    private final AsyncSteps steps;
    private final NodeStates states;
    private final NodeOperations local;
    private final NodeCalls calls;
    private final EffectGauges gauges;
    private final ActorAccess actors;
    private final Scrubber scrubber;
    private final Executor blocking;
    private final Rewrites rewrites;
    private final SagaOperations sagas;
    private final Backups backups;

    /** Creates the components, which do nothing until they are used. */
    public SystemOperations(
            String node,
            Environment environment,
            Platform platform,
            ActorTree tree,
            Supplier<TypeIndex> types,
            @Nullable OpenJournal journal,
            @Nullable SystemHost host,
            RepairableEffects projections) {
        steps = new AsyncSteps(platform);
        blocking = platform.isProduction() ? Thread::startVirtualThread : platform.callbacks();
        states = new NodeStates(environment, journal, host);
        actors = new ActorAccess(node, environment, tree, states, new ActorClasses(types), steps);
        var index = new EffectIndex(actors);
        scrubber = new Scrubber(platform.scheduler(), states);
        local = new NodeOperations(actors, index, projections, scrubber);
        calls = new NodeCalls(node, local, host, steps);
        rewrites = new Rewrites(calls, actors, types);
        sagas = new SagaOperations(calls, actors);
        backups = new Backups(node, journal, platform);
        scrubber.start(calls);
        gauges = new EffectGauges(index, platform.clock());
    }

    @Override
    public CompletableFuture<EffectPage> effects(EffectFilter filter, String cursor, int limit) {
        var after = cursor.isEmpty() ? EffectPosition.START : AdminWire.fromCursor(cursor, EffectPosition::read);
        var query = new EffectQuery(Objects.requireNonNull(filter, "filter"), after, checkLimit(limit), false);
        return steps.start(() -> calls.effects(query).thenApply(EffectMatches::toPage));
    }

    private static int checkLimit(int limit) {
        if (limit < 1 || limit > MAX_LIMIT) {
            throw new IllegalArgumentException("limit must be from 1 to " + MAX_LIMIT + ", but was " + limit);
        }
        return limit;
    }

    @Override
    public CompletableFuture<RepairResult> repair(
            RepairAction action, EffectFilter filter, Consumer<RepairResult> progress) {
        if (action == RepairAction.DROP
                && filter.statuses().isEmpty()
                && filter.id().isEmpty()) {
            throw new IllegalArgumentException("the filter for DROP must have a status or an id, but was " + filter);
        }
        return new BulkRepair(calls, states, action, filter, Objects.requireNonNull(progress, "progress")).run();
    }

    @Override
    public CompletableFuture<RepairResult> restart(String path) {
        return control(Call.RESTART, path);
    }

    @Override
    public CompletableFuture<RepairResult> passivate(String path) {
        return control(Call.PASSIVATE, path);
    }

    private CompletableFuture<RepairResult> control(Call call, String path) {
        var nodes = calls.nodesOf(List.of(path));
        return calls.send(nodes, call, out -> out.packString(path)).thenApply(answers -> {
            var results = answers.readLists(Unpacker::unpackString);
            if (results.contains("")) {
                return new RepairResult(1, 0, 0, List.of());
            }
            var reason = path + ": " + (results.isEmpty() ? "it is not in memory" : results.getFirst());
            return new RepairResult(
                    0,
                    0,
                    1,
                    Stream.concat(Stream.of(reason), answers.gaps().stream()).toList());
        });
    }

    @Override
    public CompletableFuture<StoredActorPage> search(String text, String cursor, int limit) {
        var from = cursor.isEmpty()
                ? ClusterSearch.Cursor.START
                : AdminWire.fromCursor(cursor, ClusterSearch.Cursor::read);
        var search = new ClusterSearch(calls, Objects.requireNonNull(text, "text"), checkLimit(limit));
        return steps.start(() -> states.isShared() ? search.inSharedJournal(from) : search.onEachNode(from));
    }

    @Override
    public CompletableFuture<Optional<ActorState>> state(String path) {
        Objects.requireNonNull(path, "path");
        return steps.start(() -> calls.findOwners().thenCompose(owners -> state(path, owners)))
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(new JournalUnavailableException(
                        "the state of " + path + " can't be read: " + AsyncSteps.reason(failure), failure)));
    }

    private CompletableFuture<Optional<ActorState>> state(String path, NodeCalls.Owners owners) {
        var host = calls.host();
        Consumer<Packer> arguments = out -> {
            out.packString(path);
            out.packInt(host == null ? Integer.MAX_VALUE : host.adminChannel().maxBytes() / 2);
        };
        return calls.send(owners.nodes(), Call.STATE, arguments).thenCompose(answers -> {
            var found = new ArrayList<ActorState>();
            boolean hasOwner = false;
            for (var in : answers.bodies().values()) {
                hasOwner |= in.unpackBoolean();
                found.addAll(AdminWire.readList(in, ReportCodec::readState));
            }
            var gaps = Stream.concat(answers.gaps().stream(), owners.gaps().stream())
                    .toList();
            if (hasOwner || !found.isEmpty() || gaps.isEmpty()) {
                // Each node may have a local actor with this path.
                return CompletableFuture.completedFuture(found.stream()
                        .max(Comparator.comparing(each -> each.node().equals(calls.self()))));
            }
            return states.isShared()
                    ? local.read(path)
                    : CompletableFuture.failedFuture(new IllegalStateException(String.join("; ", gaps)));
        });
    }

    @Override
    public CompletableFuture<List<NodeReport>> nodes() {
        return calls.send(calls.all(), Call.NODE, out -> {}).thenApply(answers -> {
            var reports = new TreeMap<String, NodeReport>();
            answers.bodies().forEach((node, in) -> reports.put(node, ReportCodec.readNode(in)));
            answers.failures()
                    .forEach((node, reason) -> reports.put(
                            node,
                            new NodeReport(node, false, "", Duration.ZERO, null, "", false, -1, List.of(reason))));
            return List.copyOf(reports.values());
        });
    }

    /** Answers the request of another node. */
    public CompletableFuture<byte[]> answer(byte[] request) {
        return local.answer(request);
    }

    /** Counts the actors in this node's journal, without the cluster's own keys. */
    public CompletableFuture<Long> countActors() {
        return states.count();
    }

    /** Returns a function that wakes a poller's batches of due actors, one batch at a time, within the memory budget. */
    public Function<List<String>, CompletableFuture<?>> paced(Consumer<String> wake) {
        return new WakeUpPacer(actors, steps, wake)::wakeAll;
    }

    public List<Figure> figures() {
        return gauges.read();
    }

    public void close() {
        scrubber.close();
        backups.close();
        steps.close();
    }

    @Override
    public CompletableFuture<RepairResult> erase(String path) {
        Objects.requireNonNull(path, "path");
        return steps.start(() -> new OperatorErasure(this, rewrites).run(path));
    }

    /** Has the relay of the transactional outbox erase its dead letters for an actor. The result lists any problem. */
    public CompletableFuture<List<String>> eraseInOutbox(String receiver) {
        return steps.start(() -> rewrites.eraseInOutbox(receiver));
    }

    /** Commits the state of a keyed actor unless it can't start. Fails if its shard is unavailable. */
    public CompletableFuture<?> rewrite(String name) {
        return steps.start(() -> rewrites.store(name));
    }

    @Override
    public CompletableFuture<RepairResult> scrub() {
        return Scrubber.scrub(calls, calls.all());
    }

    @Override
    public CompletableFuture<BackupResult> backUp(Path directory) {
        return backups.start(Objects.requireNonNull(directory, "directory"));
    }

    public Backups backups() {
        return backups;
    }

    @Override
    public CompletableFuture<MigrationResult> checkMigration(String actorType, Consumer<MigrationResult> progress) {
        return new BulkMigration(rewrites, actorType, true, progress).run();
    }

    @Override
    public CompletableFuture<MigrationResult> migrate(String actorType, Consumer<MigrationResult> progress) {
        return new BulkMigration(rewrites, actorType, false, progress).run();
    }

    @Override
    public CompletableFuture<SagaOverview> sagas() {
        return sagas.overview(null);
    }

    @Override
    public CompletableFuture<SagaOverview> sagas(Consumer<SagaOverview.Waiting> waiting) {
        return sagas.overview(Objects.requireNonNull(waiting, "waiting"));
    }

    @Override
    public CompletableFuture<SagaStatus> resolveSaga(String path, Resolve decision) {
        return sagas.resolve(path, Objects.requireNonNull(decision, "decision"));
    }

    @Override
    public CompletableFuture<SagaStatus> resumeSaga(String path) {
        var saga = sagas.refOf(path);
        return repair(
                        RepairAction.RETRY,
                        EffectFilter.all().ofActor(saga.path()).withStatus(EffectReport.Status.FAILING))
                .thenCompose(_ -> saga.askUntypedAsync(new Resume(), null))
                .thenApply(SagaStatus.class::cast);
    }

    @Override
    public CompletableFuture<SagaStatus> cancelSaga(String path, String reason, boolean givesUpStep) {
        return sagas.refOf(path)
                .askUntypedAsync(givesUpStep ? new Abort(reason) : new Cancel(reason), null)
                .thenApply(SagaStatus.class::cast);
    }

    @Override
    public SortedMap<String, Integer> stateVersions() {
        var versions = new TreeMap<String, Integer>();
        for (var type : rewrites.types().get().all().values()) {
            var state = type.state();
            if (state != null && state.version() > 1) {
                versions.put(type.name(), state.version());
            }
        }
        return versions;
    }

    @Override
    public CompletableFuture<List<LoggedEvent>> loggedEvents(String path, long before, int limit) {
        checkLimit(limit);
        var log = actors.environment().logStore();
        return log == null
                ? CompletableFuture.completedFuture(List.of())
                : CompletableFuture.supplyAsync(
                        () -> log.history(LogRecord.emitterOf(path), before, true, limit).stream()
                                .map(each -> new LoggedEvent(
                                        each.id(),
                                        each.position(),
                                        StoredState.withoutPackage(each.type()),
                                        Instant.ofEpochMilli(each.timeMillis())))
                                .toList(),
                        blocking);
    }
}
