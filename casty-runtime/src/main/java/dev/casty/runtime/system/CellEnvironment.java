package dev.casty.runtime.system;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.Provisions;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Stored;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.behavior.StalledStops;
import dev.casty.runtime.actor.durability.Durability;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.ActorHost;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.actor.host.SystemConfig;
import dev.casty.runtime.actor.host.SystemHost;
import dev.casty.runtime.actor.subscription.EventCursor;
import dev.casty.runtime.actor.subscription.StuckEvents;
import dev.casty.runtime.actor.telemetry.SystemListeners;
import dev.casty.runtime.cell.ActorTree;
import dev.casty.runtime.cell.Cell;
import dev.casty.runtime.cell.CellRepairs;
import dev.casty.runtime.cell.Drain;
import dev.casty.runtime.cell.DurableActor;
import dev.casty.runtime.cell.Environment;
import dev.casty.runtime.cell.PathTarget;
import dev.casty.runtime.cell.TopLevelActors;
import dev.casty.runtime.cell.budget.HeapShare;
import dev.casty.runtime.cell.budget.MemoryBudget;
import dev.casty.runtime.cell.pool.Pools;
import dev.casty.runtime.cell.spawn.Reactivation;
import dev.casty.runtime.cell.spawn.SpawnRules;
import dev.casty.runtime.dispatch.Dispatcher;
import dev.casty.runtime.durable.effects.ActorEffects;
import dev.casty.runtime.durable.effects.context.ReceiverLocator;
import dev.casty.runtime.durable.effects.context.SystemEffects;
import dev.casty.runtime.durable.effects.limit.Limits;
import dev.casty.runtime.durable.effects.stream.EventStreams;
import dev.casty.runtime.durable.effects.wakeup.WakeUpGate;
import dev.casty.runtime.durable.effects.wakeup.WakeUpPoller;
import dev.casty.runtime.durable.fields.StateAudits;
import dev.casty.runtime.durable.layout.StoredPaths;
import dev.casty.runtime.durable.schedule.DeclaredSchedules;
import dev.casty.runtime.durable.schedule.Schedules;
import dev.casty.runtime.durable.spec.TypeIndex;
import dev.casty.runtime.durable.transaction.Holds;
import dev.casty.runtime.durable.transaction.Transactions;
import dev.casty.runtime.operations.SystemOperations;
import dev.casty.runtime.readmodel.projection.SystemProjections;
import dev.casty.runtime.readmodel.query.SystemQueries;
import dev.casty.runtime.storage.readmodel.LogStore;
import dev.casty.runtime.storage.readmodel.ReadModels;
import dev.casty.runtime.storage.readmodel.StoredCopies;
import dev.casty.runtime.storage.request.RequestStore;
import dev.casty.runtime.storage.tenure.Tenure;
import dev.casty.runtime.time.Clock;
import dev.casty.runtime.time.Scheduler;
import dev.casty.spi.ActorType;
import dev.casty.spi.Addresses;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.Target;
import dev.casty.stream.EventPosition;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Implements the services that a {@link LocalSystem} provides to its actors, such as time, threads, the journal and the
 * top-level registry. It delegates to the cluster node if there is one. Thread-safe.
 */
final class CellEnvironment implements Environment {
    /** Leaves another instance time to emit the events that readers in this one wait for. */
    private static final long EVENT_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** A simulation must not depend on the heap, or on other systems. */
    private static final long SIMULATED_BUDGET_BYTES = 256 << 20;

    private final ActorSystem localSystem;
    private final SystemConfig config;
    private final Platform platform;
    private final Dispatcher dispatcher;
    private final SystemListeners listeners;
    private final EventBus events;
    private final StateAudits stateAudits;
    private final TopLevelActors actors;
    private final SystemShutdown shutdown;
    private final @Nullable OpenJournal journal;
    /** The journal if it holds all states, otherwise null. */
    private final @Nullable OpenJournal completeJournal;

    private final @Nullable SystemHost host;
    private final LocalAddresses addresses;
    private final TopLevelSpawner spawner;
    private final SystemEffects effects;
    private final EventStreams streams;
    private final Reactivator reactivator;
    private final SystemOperations operations;
    private final SystemQueries queries;
    private final SystemProjections projections;
    private final Limits limits;
    private final Schedules schedules;
    private final Pools pools;
    private final StuckEvents stuckEvents;
    private final Provisions provisions;
    private final MemoryBudget memoryBudget;
    private final Transactions transactions;
    private final @Nullable WakeUpPoller wakeUpPoller;
    private final StalledStops stalledStops = new StalledStops();
    private final AtomicLong lastNumber = new AtomicLong();

    /**
     * Creates the environment of a system.
     *
     * @param localSystem the system that actors see if there is no host
     */
    CellEnvironment(
            ActorSystem localSystem,
            SystemConfig config,
            Platform platform,
            SystemListeners listeners,
            TopLevelActors actors,
            @Nullable OpenJournal journal,
            @Nullable SystemHost host) {
        this.localSystem = localSystem;
        this.config = config;
        this.platform = platform;
        this.listeners = listeners;
        this.actors = actors;
        this.journal = journal;
        this.host = host;
        // A cluster node's journal holds all states only if it is shared, and then it maps paths to keys.
        completeJournal = host == null || journal instanceof StoredPaths ? journal : null;
        dispatcher = platform.dispatcher();
        events = new EventBus(config.name(), platform.clock(), platform.scheduler(), platform.callbacks(), listeners);
        pools = new Pools(this, spec -> spawner().spawn(spec));
        stuckEvents = new StuckEvents(platform.clock(), events);
        shutdown = new SystemShutdown(config, platform, actors, pools, listeners, journal, host == null);
        addresses = new LocalAddresses(this);
        stateAudits = new StateAudits(events.hazards(), platform.isProduction());
        spawner = new TopLevelSpawner(this, actors, shutdown);
        var gate = new WakeUpGate(
                platform.clock(),
                !config.holdsBackgroundWork(),
                () -> platform.callbacks().execute(this::clockWasSetBack));
        schedules = new Schedules(
                new DeclaredSchedules(TypeIndex.withSchedules(), config.schedules()),
                platform,
                events,
                gate,
                this::system);
        provisions = schedules.addTo(config.provisions());
        streams = new EventStreams(
                platform,
                events,
                host,
                (stopped, type, found) -> new LocalReceivers(this).locateForBookkeeping(stopped, type, null, found),
                this::surroundings);
        effects = new SystemEffects(platform, events, gate, streams.watches());
        reactivator = new Reactivator(this, actors, gate);
        var requests = requestStore();
        if (requests != null) {
            requests.startExpiry(effects.retentionClock()::earliestMillis);
        }
        queries = new SystemQueries(
                completeJournal,
                host == null ? "/" : "shared:/",
                platform,
                config.askTimeout(),
                config.provisions(),
                this::surroundings,
                name -> operations().rewrite(name));
        projections = new SystemProjections(
                logStore(), platform, effects, queries.decoding(), this::types, hasRole(ActorType.MAIN_ROLE));
        limits = new Limits(platform, events, this::system, host == null);
        operations = new SystemOperations(
                config.name(),
                this,
                platform,
                new ActorTree(actors),
                this::types,
                journal,
                host,
                projections.repairs());
        wakeUpPoller = journal == null ? null : newWakeUpPoller(journal, this::wake);
        memoryBudget = new MemoryBudget(platform, heapShare(config, platform));
        transactions = new Transactions(config.name(), this, platform, journal, host, this::surroundings);
    }

    private static HeapShare heapShare(SystemConfig config, Platform platform) {
        return config.memoryBudget().isEmpty() && platform.isProduction()
                ? HeapShare.JVM
                : new HeapShare(config.memoryBudget().orElse(SIMULATED_BUDGET_BYTES));
    }

    @Override
    public MemoryBudget memoryBudget() {
        return memoryBudget;
    }

    Transactions transactions() {
        return transactions;
    }

    @Override
    public StateAudits stateAudits() {
        return stateAudits;
    }

    @Override
    public Holds holds() {
        return transactions.holds();
    }

    SystemShutdown shutdown() {
        return shutdown;
    }

    @Override
    public Limits limits() {
        return limits;
    }

    @Override
    public void drain(Collection<Cell> actors, Runnable done) {
        Drain.of(actors, done);
    }

    @Override
    public @Nullable Durability durabilityFor(Cell cell) {
        return DurableActor.create(cell);
    }

    @Override
    public ReceiverLocator receivers() {
        return new LocalReceivers(this);
    }

    @Override
    public EventCursor eventCursor(GeneratedRef emitter, EventPosition after, Runnable wake) {
        return streams.cursor(emitter, after, wake);
    }

    @Override
    public StuckEvents stuckEvents() {
        return stuckEvents;
    }

    @Override
    public StalledStops stalledStops() {
        return stalledStops;
    }

    Schedules schedules() {
        return schedules;
    }

    Pools pools() {
        return pools;
    }

    SystemOperations operations() {
        return operations;
    }

    SystemQueries queries() {
        return queries;
    }

    SystemProjections projections() {
        return projections;
    }

    /** Starts the backfill of views and the retention of the event log, once background work may run. */
    void startReadModels() {
        effects.wakeControl().whenOpen(queries::startBackfill);
        var log = logStore();
        if (log != null) {
            log.emitters().forEach(projections::maintain);
        }
    }

    @Override
    public @Nullable LogStore logStore() {
        return ReadModels.of(completeJournal).logStore();
    }

    @Override
    public @Nullable StoredCopies storedCopies() {
        return ReadModels.copiesOf(completeJournal);
    }

    @Override
    public @Nullable RequestStore requestStore() {
        return ReadModels.of(completeJournal).requestStore();
    }

    @Override
    public CompletableFuture<List<String>> eraseInOutbox(String receiver) {
        return operations.eraseInOutbox(receiver);
    }

    @Override
    public void admit(ActorType<?, ?> type) {
        queries.check(type);
        projections.maintain(type);
    }

    EventStreams streams() {
        return streams;
    }

    TopLevelSpawner spawner() {
        return spawner;
    }

    // ---- background work

    /** Returns the poller of this system's own journal, or null if there is no journal. */
    @Nullable
    WakeUpPoller wakeUpPoller() {
        return wakeUpPoller;
    }

    WakeUpPoller newWakeUpPoller(OpenJournal polled, Consumer<String> wake) {
        return new WakeUpPoller(
                polled,
                platform.clock(),
                platform.scheduler(),
                platform.callbacks(),
                effects.wakeControl(),
                operations.paced(wake));
    }

    /** A key that is not a local path belongs to the host. */
    @Override
    public void wake(String key) {
        if (key.startsWith("/")) {
            reactivator.wake(key);
        } else if (host != null) {
            host.wake(key);
        }
    }

    void startBackgroundWork() {
        if (effects.wakeControl().open()) {
            withAllEffects(ActorEffects::wake);
        }
    }

    /** Catches up with the work and the events that another instance has stored, or has been in charge of. */
    void tenureChanged(Tenure.Change change) {
        if (change == Tenure.Change.ENDED) {
            scheduler().schedule(EVENT_CHECK_NANOS, effects.eventWatches()::endAll);
        } else {
            Objects.requireNonNull(wakeUpPoller, "wakeUpPoller").expect(Long.MIN_VALUE);
        }
        if (change == Tenure.Change.OTHER_INSTANCES) {
            callbacks().execute(() -> withAllEffects(ActorEffects::wake));
        }
    }

    private void clockWasSetBack() {
        withAllEffects(ActorEffects::clockWasSetBack);
        effects.clockWasSetBack();
    }

    private void withAllEffects(Consumer<ActorEffects> action) {
        new ActorTree(actors).visitAll((actor, parent) -> CellRepairs.withEffects(actor, action));
    }

    @Override
    public SystemEffects effects() {
        return effects;
    }

    // ---- platform and settings

    @Override
    public Dispatcher dispatcher() {
        return dispatcher;
    }

    @Override
    public Scheduler scheduler() {
        return platform.scheduler();
    }

    @Override
    public Clock clock() {
        return platform.clock();
    }

    @Override
    public RandomGenerator random() {
        return platform.random();
    }

    @Override
    public Executor callbacks() {
        return platform.callbacks();
    }

    @Override
    public Provisions provisions() {
        return provisions;
    }

    @Override
    public Duration askTimeout() {
        return config.askTimeout();
    }

    @Override
    public SystemListeners listeners() {
        return listeners;
    }

    @Override
    public EventBus eventBus() {
        return events;
    }

    @Override
    public void askTimedOut(Ask ask) {
        listeners.askTimedOut(ask.asked(), ask.message());
    }

    // ---- top-level actors

    @Override
    public long nextNumber() {
        return lastNumber.incrementAndGet();
    }

    @Override
    public @Nullable Cell topLevel(String name) {
        return actors.get(name);
    }

    @Override
    public void passivated(Cell cell) {
        actors.markPassivated(cell, !platform.isProduction());
        if (shutdown.isStopping()) {
            actors.remove(cell);
        }
    }

    @Override
    public boolean beforeReactivation(Cell cell) {
        actors.markReactivated(cell);
        if (shutdown.isStopping()) {
            actors.remove(cell);
            return false;
        }
        return true;
    }

    @Override
    public void stopped(Cell cell) {
        actors.remove(cell);
        if (host != null) {
            host.stopped(cell);
        }
        shutdown.actorStopped();
    }

    @Override
    public void reactivateTopLevel(String path, Consumer<@Nullable Cell> back) {
        if (journal != null && host == null) {
            reactivator.bringBack(path, back);
        } else {
            back.accept(null);
        }
    }

    @Override
    public void reactivate(List<String> names, ActorType<?, ?> type, byte @Nullable [] recipe, Runnable done) {
        reactivator.reactivate(names, type, recipe, done);
    }

    @Override
    public void wakeMissing(Cell ancestor, List<String> below) {
        reactivator.wakeMissing(ancestor, below);
    }

    @Override
    public void wakeAt(long wakeMillis, OpenJournal changed) {
        if (wakeUpPoller != null && changed == journal) {
            wakeUpPoller.expect(wakeMillis);
        }
    }

    // ---- delegated to the host

    @Override
    public ActorSystem system() {
        return host == null ? localSystem : host.system();
    }

    @Override
    public boolean hasRole(String role) {
        return host == null || host.hasRole(role);
    }

    @Override
    public ActorHost host() {
        return host == null ? ActorHost.NONE : host;
    }

    @Override
    public Target targetOf(Cell cell) {
        if (cell.isClustered()) {
            return host == null ? cell : host.targetOf(cell);
        }
        return cell.actorType().key() == null ? cell : PathTarget.ofOwnRef(cell);
    }

    @Override
    public Addresses surroundings(String path) {
        return host == null ? addresses : host.addressesInState(path);
    }

    @Override
    public String storedPath(String path) {
        return StoredPaths.of(journal, path);
    }

    @Override
    public @Nullable OpenJournal journal(String path) {
        return host == null ? journal : host.journal(path, journal);
    }

    /** Reads, for inspection only, a state that the host stores. */
    CompletableFuture<Stored> readForInspection(String path) {
        return host == null
                ? CompletableFuture.completedFuture(new Stored(0, List.of()))
                : host.readForInspection(path);
    }

    @Override
    public AskException normalizeFailure(ActorEndpoint asked, AskException failure) {
        return host == null ? failure : host.normalizeFailure(asked, failure);
    }

    TypeIndex types() {
        return addresses.types();
    }

    @Override
    public boolean activatesKeys() {
        return host == null;
    }

    @Override
    public Cell activate(String name, ActorType<?, ?> type) {
        var reactivation = Reactivation.forMessage(type, name);
        var cell = spawner.reactivate(name, reactivation);
        SpawnRules.checkClass(cell, reactivation.spec());
        return cell;
    }
}
