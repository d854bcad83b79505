package dev.casty.runtime.system;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.Cancellable;
import dev.casty.Events;
import dev.casty.Health;
import dev.casty.LimitOverride;
import dev.casty.inspect.Inspector;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.SharedJournal;
import dev.casty.runtime.actor.host.HealthChecks;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.actor.host.ScopedSpecAdapter;
import dev.casty.runtime.actor.host.SystemConfig;
import dev.casty.runtime.actor.host.SystemHost;
import dev.casty.runtime.actor.jfr.JfrEvents;
import dev.casty.runtime.actor.telemetry.SystemListeners;
import dev.casty.runtime.cell.Cell;
import dev.casty.runtime.cell.Environment;
import dev.casty.runtime.cell.PathTarget;
import dev.casty.runtime.cell.TopLevelActors;
import dev.casty.runtime.cell.spawn.SpawnRules;
import dev.casty.runtime.dispatch.Runner;
import dev.casty.runtime.durable.effects.wakeup.WakeUpPoller;
import dev.casty.runtime.durable.inspection.CastyVersion;
import dev.casty.runtime.durable.layout.AdaptingJournal;
import dev.casty.runtime.durable.schedule.DeclaredSchedules;
import dev.casty.runtime.durable.schedule.Schedules;
import dev.casty.runtime.durable.spec.DependencyCheck;
import dev.casty.runtime.durable.spec.StorageSupport;
import dev.casty.runtime.durable.spec.TypeIndex;
import dev.casty.runtime.readmodel.keys.BlockingReads;
import dev.casty.runtime.storage.readmodel.ReadModels;
import dev.casty.schedule.Cron;
import dev.casty.spi.EventSource;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.KeyType;
import dev.casty.spi.KeyedSystem;
import dev.casty.spi.PoolSystem;
import dev.casty.spi.PoolType;
import dev.casty.spi.QuerySource;
import dev.casty.spi.Target;
import dev.casty.stream.Emitted;
import dev.casty.stream.EventPosition;
import dev.casty.stream.Projections;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.Measure;
import dev.casty.telemetry.SystemListener;
import dev.casty.transaction.TransactionBuilder;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The single-process actor system that {@link ActorSystem#create} returns. This class implements the public API; the
 * services for its actors are in {@link CellEnvironment}.
 */
public sealed class LocalSystem implements ActorSystem, KeyedSystem, PoolSystem, EventSource, HealthChecks
        permits HostedLocalSystem {
    private static final Measure STALLED = Measure.level(
            "casty.journal.stalled", "seconds", "How long the journal has been stalled, full or unreachable.");

    final CellEnvironment environment;

    private final SystemConfig config;
    private final Platform platform;
    private final @Nullable OpenJournal journal;
    private final SystemListeners listeners;
    private final Cancellable recordings;
    private final TopLevelActors actors = new TopLevelActors();
    private final LocalKeyedActors keyed;
    private final List<Supplier<List<Health.Reason>>> healthChecks = new CopyOnWriteArrayList<>();
    /** Null unless the system accepts scoped specs. Set before any actor runs. */
    private @Nullable ScopedSpecAdapter scopedSpecs;

    LocalSystem(SystemConfig config, Platform platform, @Nullable OpenJournal journal, @Nullable SystemHost host) {
        this.config = config;
        this.platform = platform;
        this.journal = journal;
        listeners =
                new SystemListeners(platform.clock(), platform.scheduler(), platform.callbacks(), config.listeners());
        recordings = platform.isProduction() ? JfrEvents.watchRecordings(listeners::add) : () -> {};
        if (journal != null) {
            journal.onWrite(listeners::journalWritten);
        }
        environment = new CellEnvironment(this, config, platform, listeners, actors, journal, host);
        healthChecks.add(() -> ReadModels.of(journal).warnings());
        healthChecks.add(environment.queries()::health);
        healthChecks.add(environment.projections()::health);
        healthChecks.add(environment.limits()::health);
        healthChecks.add(environment.memoryBudget()::health);
        healthChecks.add(environment.schedules()::health);
        healthChecks.add(environment.stuckEvents()::health);
        config.limits().forEach(this::overrideLimit);
        config.poolSizes().forEach(this::overridePoolSize);
        keyed = new LocalKeyedActors(environment, new BlockingReads(platform, config.askTimeout()));
    }

    /** Starts a system on real threads and real time, with this many workers. */
    public static ActorSystem start(SystemConfig config, int workers) {
        // Do everything that can fail before starting any threads, so that a failure leaks nothing.
        TypeIndex.requireCurrentCode();
        DependencyCheck.check(config.name(), config.provisions());
        if (config.journal() != null) {
            CastyVersion.log();
        } else {
            new DeclaredSchedules(TypeIndex.withSchedules(), config.schedules())
                    .requireNone("the system '" + config.name() + "'");
        }
        var journal = open(config);
        if (journal != null) {
            try {
                DependencyCheck.checkStorage(
                        config.name(),
                        config.provisions(),
                        new StorageSupport(true, ReadModels.of(journal).logStore() != null));
            } catch (RuntimeException e) {
                journal.close();
                throw e;
            }
        }
        var system = new LocalSystem(config, Platform.production(config.name(), workers), journal, null).startWakeUps();
        try {
            system.startSchedules(_ -> true);
        } catch (RuntimeException e) { // two schedules have one name
            system.close();
            throw e;
        }
        return system;
    }

    /** Starts a system on the given platform. With an adapter, it runs scoped specs as local actors. */
    public static LocalSystem start(SystemConfig config, Platform platform, @Nullable ScopedSpecAdapter scopedSpecs) {
        var system = new LocalSystem(config, platform, open(config), null);
        system.scopedSpecs = scopedSpecs;
        return system.startWakeUps();
    }

    static @Nullable OpenJournal open(SystemConfig config) {
        var journal = config.journal();
        return journal instanceof SharedJournal shared
                ? AdaptingJournal.open(shared)
                : journal == null ? null : journal.open();
    }

    /** Starts reminders. Separate from the constructor, because waking an actor needs a complete system. */
    private LocalSystem startWakeUps() {
        var poller = ownWakeUpPoller();
        if (poller != null) {
            var tenure = ReadModels.of(journal).tenure();
            if (tenure != null) {
                tenure.listen(environment::tenureChanged);
                environment.effects().setOtherReleases(tenure::otherReleases);
            }
            poller.start();
        }
        environment.startReadModels();
        return this;
    }

    public final Environment environment() {
        return environment;
    }

    @Override
    public final String name() {
        return config.name();
    }

    @Override
    public final <R extends ActorRef> R actor(String name, ActorSpec<R> spec) {
        SpawnRules.checkName(name);
        return environment.spawner().spawn(name, toLocal(spec, true)).refFor(spec);
    }

    @Override
    public final <R extends ActorRef> R actor(ActorSpec<R> spec) {
        return environment.spawner().spawn(toLocal(spec, false)).refFor(spec);
    }

    private ActorSpec<?> toLocal(ActorSpec<?> spec, boolean isNamed) {
        if (scopedSpecs != null) {
            return scopedSpecs.toLocal(Objects.requireNonNull(spec, "spec"), isNamed);
        }
        SpawnRules.checkLocal(spec);
        return spec;
    }

    @Override
    public final void stop(ActorRef ref) {
        switch (GeneratedRef.of(ref).target()) {
            case Cell cell when isOwn(cell.system()) -> cell.requestStop();
            case PathTarget known when isOwn(known.system()) -> known.requestStop();
            default -> throw new IllegalArgumentException(ref + " is not an actor of the system '" + name() + "'");
        }
    }

    private boolean isOwn(ActorSystem system) {
        return system == environment.system();
    }

    @Override
    public final Events events() {
        return environment.eventBus();
    }

    @Override
    public final Flow.Publisher<Emitted<Object>> eventsOf(GeneratedRef emitter, EventPosition after) {
        return environment.streams().publisher(emitter, after);
    }

    @Override
    public final QuerySource queries() {
        return environment.queries();
    }

    @Override
    public final Projections projections() {
        return environment.projections();
    }

    @Override
    public final TransactionBuilder transaction(Collection<? extends ActorRef> participants) {
        return environment.transactions().builder(participants);
    }

    @Override
    public final void startBackgroundWork() {
        environment.startBackgroundWork();
    }

    @Override
    public final InstantSource clock() {
        return platform.clock();
    }

    /** Replaces the numbers of a limit from now on. */
    public final void overrideLimit(LimitOverride override) {
        environment.limits().override(override, environment.types().all().values());
    }

    /** Replaces the size of a pool from now on. */
    public final void overridePoolSize(String name, int size) {
        environment.pools().override(name, size, environment.types().all().values());
    }

    /** See {@link Schedules#start}. */
    public final List<String> startSchedules(Predicate<String> selected) {
        return environment.schedules().start(selected);
    }

    /** Replaces the times of a schedule from now on. */
    public final void overrideSchedule(String name, Cron cron) {
        environment.schedules().override(name, cron);
    }

    @Override
    public final Target poolTarget(PoolType<?> pool) {
        return environment.pools().target(pool);
    }

    /** Replaces the memory budget from now on. */
    public final void overrideMemoryBudget(long bytes) {
        environment.memoryBudget().limitTo(bytes);
    }

    // ---- monitoring

    @Override
    public final Cancellable listen(SystemListener listener) {
        return listeners.add(listener);
    }

    @Override
    public final Inspector inspector() {
        return new SystemInspector(this, platform, actors);
    }

    @Override
    public final Health health() {
        var own = Stream.of(
                        environment.shutdown().reason(),
                        journalReason(),
                        environment.effects().health(),
                        listeners.startFailures().health(),
                        environment.effects().wakeControl().health())
                .flatMap(Optional::stream);
        var added = healthChecks.stream().flatMap(each -> each.get().stream());
        var hazards = environment.eventBus().hazards().warnings().stream();
        return new Health(Stream.concat(Stream.concat(own, added), hazards).toList());
    }

    @Override
    public final Cancellable addHealthCheck(Supplier<List<Health.Reason>> check) {
        healthChecks.add(check);
        return () -> healthChecks.remove(check);
    }

    private Optional<Health.Reason> journalReason() {
        return journal == null
                ? Optional.empty()
                : journal.obstacle().map(each -> new Health.Reason(each.text(), each.since(), each.lasting()));
    }

    @Override
    public final List<Figure> figures() {
        var figures = new ArrayList<Figure>(ActorGauges.of(actors, listeners.classTags(), listeners.effectCounters()));
        figures.addAll(ActorGauges.of(platform.dispatcher().load()));
        figures.addAll(listeners.figures());
        figures.addAll(environment.effects().figures());
        figures.addAll(environment.pools().figures());
        figures.addAll(environment.schedules().figures());
        if (journal != null) {
            figures.addAll(journal.figures());
            figures.addAll(environment.operations().figures());
            figures.addAll(environment.projections().figures());
            figures.addAll(environment.limits().figures());
            figures.addAll(environment.memoryBudget().figures());
            figures.addAll(environment.transactions().figures());
            // At least a second, because the wall clock may have been set back.
            figures.add(STALLED.of(journal.obstacle()
                    .map(each -> Math.max(1, each.since().until(clock().instant(), ChronoUnit.SECONDS)))
                    .orElse(0L)));
        }
        return figures;
    }

    // ---- shutdown

    @Override
    public final void close() {
        stopWakeUps();
        listeners.stopSampling();
        recordings.cancel();
        if (Runner.currentTask() instanceof Cell cell && isOwn(cell.system())) {
            environment.shutdown().runAsync();
        } else {
            environment.shutdown().run();
        }
    }

    /** Gives the actors up to this long to drain their mailboxes, then stops them. */
    public final void stopActors(long drainNanos) {
        stopWakeUps();
        environment.shutdown().stopActors(drainNanos);
    }

    private void stopWakeUps() {
        environment.operations().close();
        environment.projections().close();
        environment.limits().close();
        environment.schedules().close();
        environment.memoryBudget().close();
        environment.effects().close();
        environment.eventBus().close();
        environment.streams().close();
        var poller = ownWakeUpPoller();
        if (poller != null) {
            poller.stop();
        }
        var tenure = ReadModels.of(journal).tenure();
        if (tenure != null) {
            tenure.resign();
        }
    }

    /** Returns this system's own journal, or null if it has none. */
    public final @Nullable OpenJournal ownJournal() {
        return journal;
    }

    /** Returns the poller of this system's own journal, or null if it has none. */
    public final @Nullable WakeUpPoller ownWakeUpPoller() {
        return environment.wakeUpPoller();
    }

    @Override
    public final String toString() {
        return "ActorSystem(" + name() + ")";
    }

    // ---- keyed actors

    @Override
    public final Target keyedTarget(KeyType<?> key, String name) {
        return keyed.target(key, name);
    }

    @Override
    public final boolean hasState(KeyType<?> key, String name) {
        return keyed.stored(key).hasState(name);
    }

    @Override
    public final Stream<String> namesWithState(KeyType<?> key) {
        return keyed.stored(key).names();
    }
}
