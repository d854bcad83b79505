package dev.casty.runtime.system;

import dev.casty.inspect.ActorPage;
import dev.casty.inspect.ActorQuery;
import dev.casty.inspect.ActorReport;
import dev.casty.inspect.ClusterReport;
import dev.casty.inspect.Inspector;
import dev.casty.inspect.JournalSummary;
import dev.casty.inspect.Operations;
import dev.casty.inspect.OtherNodes;
import dev.casty.inspect.Phase;
import dev.casty.inspect.RunningHandler;
import dev.casty.inspect.StateHistory;
import dev.casty.inspect.SystemReport;
import dev.casty.inspect.SystemReport.ClassReport;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Stored;
import dev.casty.pool.PoolStatus;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.cell.ActorTree;
import dev.casty.runtime.cell.Cell;
import dev.casty.runtime.cell.CellInspection;
import dev.casty.runtime.cell.CellRepairs;
import dev.casty.runtime.cell.TopLevelActors;
import dev.casty.runtime.dispatch.Completions;
import dev.casty.runtime.durable.effects.repair.ActorClasses;
import dev.casty.runtime.durable.inspection.StateDisplay;
import dev.casty.runtime.storage.file.FileLog;
import dev.casty.schedule.ScheduleStatus;
import dev.casty.spi.ActorType;
import dev.casty.telemetry.StuckEffect;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Implements the {@link Inspector} API for the actors and the journal of the local system. */
final class SystemInspector implements Inspector {
    /** How long to wait for a busy actor to respond. Short, because a person is waiting for the result. */
    private static final long RESPONSE_TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final Stored EMPTY = new Stored(0, List.of());

    private final LocalSystem system;
    private final CellEnvironment environment;
    private final @Nullable OpenJournal journal;
    private final Platform platform;
    private final ActorTree tree;

    SystemInspector(LocalSystem system, Platform platform, TopLevelActors actors) {
        this.system = system;
        this.platform = platform;
        environment = system.environment;
        journal = system.ownJournal();
        tree = new ActorTree(actors);
    }

    private HandlerSnapshot running() {
        return HandlerSnapshot.of(platform.dispatcher(), environment.holds());
    }

    /** The totals for one actor class. */
    private static final class Count {
        private long actors;
        private long waiting;
        private long troubled;
    }

    @Override
    public SystemReport system() {
        var running = running().cells();
        var counts = new HashMap<ActorType<?, ?>, Count>();
        tree.visitAll((actor, parent) -> {
            var count = counts.computeIfAbsent(actor.actorType(), _ -> new Count());
            count.actors++;
            count.waiting += CellInspection.mailboxSize(actor, running.contains(actor));
            count.troubled += actor.phase().isTroubled() ? 1 : 0;
        });
        var classes = counts.entrySet().stream()
                .map(each -> new ClassReport(
                        each.getKey().name(),
                        each.getValue().actors,
                        each.getValue().waiting,
                        each.getValue().troubled))
                .sorted(Comparator.comparingLong(ClassReport::actors).reversed().thenComparing(ClassReport::name))
                .toList();
        return new SystemReport(
                system.name(),
                Instant.ofEpochMilli(platform.clock().wallMillis()),
                system.health(),
                classes,
                journal != null);
    }

    @Override
    public ActorPage actors(ActorQuery query) {
        return ActorPageCollector.find(
                tree, Objects.requireNonNull(query, "query"), running().cells());
    }

    @Override
    public List<RunningHandler> handlers() {
        return running().report();
    }

    @Override
    public Operations operations() {
        return environment.operations();
    }

    @Override
    public List<StuckEffect> stuckEffects() {
        return environment.effects().stuck();
    }

    @Override
    public CompletableFuture<Optional<ActorReport>> actor(String path) {
        var actor = tree.find(Objects.requireNonNull(path, "path"));
        if (actor == null || !CellRepairs.isActive(actor)) {
            return CompletableFuture.completedFuture(Optional.empty());
        } else if (actor.phase() == Phase.PASSIVATING) { // a request would reactivate it
            return CompletableFuture.completedFuture(Optional.of(report(actor, CellInspection.NONE)));
        }
        var inspection = new CompletableFuture<CellInspection>();
        CellInspection.request(actor, inspection);
        var timeout =
                platform.scheduler().schedule(RESPONSE_TIMEOUT_NANOS, () -> inspection.complete(CellInspection.NONE));
        return inspection.thenApplyAsync(
                found -> {
                    timeout.cancel();
                    return Optional.of(report(actor, found));
                },
                platform.callbacks());
    }

    private ActorReport report(Cell actor, CellInspection inspection) {
        var running = running();
        boolean answered = inspection != CellInspection.NONE;
        var handler = running.reportOf(actor);
        // An actor that has responded and is running without a message is most likely serving this inspection.
        boolean isHandling = handler != null && !(answered && handler.message().isEmpty());
        return new ActorReport(
                CellInspection.summary(actor, isHandling),
                answered,
                isHandling ? handler : null,
                isHandling ? running.stackOf(actor) : List.of(),
                running.waitingFor(actor.path()),
                CellInspection.capacity(actor),
                CellInspection.failure(actor),
                inspection.behaviors(),
                inspection.stashed(),
                inspection.timers(),
                inspection.state(),
                inspection.stateNote());
    }

    @Override
    public CompletableFuture<Optional<StateHistory>> history(String path) {
        var actor = tree.find(Objects.requireNonNull(path, "path"));
        // The search for an unknown class is slow, and each entry would repeat it.
        var classes = new ActorClasses(environment::types);
        var running = actor == null ? null : actor.actorType();
        return read(path, actor)
                .thenApplyAsync(
                        stored -> stored.entries().isEmpty()
                                ? Optional.empty()
                                : Optional.of(StateDisplay.history(stored, running, classes::find)),
                        platform.callbacks());
    }

    @Override
    public CompletableFuture<Optional<JournalSummary>> journal() {
        if (journal == null) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        var place = Set.of("memory", "custom").contains(journal.kind()) ? "" : journal.kind();
        var files = journal instanceof FileLog log
                ? log.describe()
                : CompletableFuture.completedFuture(new JournalSummary(place, 0, 0, 0, 0));
        return files.thenComposeAsync(
                summary -> environment
                        .operations()
                        .countActors()
                        .thenApply(count -> Optional.of(new JournalSummary(
                                summary.place(),
                                count,
                                summary.segments(),
                                summary.bytes(),
                                summary.neededBytes(),
                                summary.roomBytes()))),
                platform.callbacks());
    }

    /** Reads an actor's stored state, which the actor may be writing concurrently. */
    private CompletableFuture<Stored> read(String path, @Nullable Cell actor) {
        if (environment.journal(path) != journal) {
            return environment.readForInspection(path);
        }
        if (journal == null) {
            return CompletableFuture.completedFuture(EMPTY);
        }
        if (actor == null || !CellRepairs.isActive(actor) || journal instanceof FileLog) {
            return journal.readAsync(path);
        }
        // Other journals allow only one thread at a time per key, so read on the actor's thread.
        var read = new CompletableFuture<Stored>();
        var timeout = platform.scheduler().schedule(RESPONSE_TIMEOUT_NANOS, () -> read.complete(EMPTY));
        actor.runBetweenMessages(() -> {
            timeout.cancel();
            if (!read.isDone()) {
                Completions.forward(journal.readAsync(path), read);
            }
        });
        return read;
    }

    @Override
    public List<ScheduleStatus> schedules() {
        return environment.schedules().status();
    }

    @Override
    public List<PoolStatus> pools() {
        return environment.pools().status();
    }

    @Override
    public CompletableFuture<Optional<ClusterReport>> cluster() {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    @Override
    public Map<String, Instant> deadNodes() {
        return Map.of();
    }

    @Override
    public Optional<OtherNodes> others() {
        return Optional.empty();
    }

    @Override
    public Optional<Set<String>> roles() {
        return Optional.empty();
    }

    @Override
    public Optional<String> zone() {
        return Optional.empty();
    }
}
