package dev.casty.runtime.readmodel.projection;

import dev.casty.Cancellable;
import dev.casty.Health;
import dev.casty.journal.JournalException;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.actor.timer.Timers;
import dev.casty.runtime.durable.effects.context.SystemEffects;
import dev.casty.runtime.durable.effects.repair.RepairableEffects;
import dev.casty.runtime.durable.spec.TypeIndex;
import dev.casty.runtime.readmodel.query.EventDecoding;
import dev.casty.runtime.storage.readmodel.LogStore;
import dev.casty.runtime.storage.readmodel.ProjectionChecks;
import dev.casty.runtime.storage.readmodel.Suspension;
import dev.casty.runtime.time.BackgroundLoop;
import dev.casty.runtime.time.ExponentialBackoff;
import dev.casty.runtime.time.IdleBackoff;
import dev.casty.spi.ActorType;
import dev.casty.spi.Projector;
import dev.casty.stream.ProjectionStatus;
import dev.casty.stream.ProjectionTransactions;
import dev.casty.stream.Projections;
import dev.casty.telemetry.Figure;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The projections of one system, and the upkeep of its event log. Thread-safe. */
public final class SystemProjections implements Projections {
    private static final long FIRST_AWAIT_MILLIS = 1;
    private static final long MAX_AWAIT_MILLIS = 100;
    private static final long PAUSE_NANOS = 1_000_000;

    private static final Duration MAX_POLL_INTERVAL = Duration.ofSeconds(5);

    private final @Nullable LogStore log;
    private final @Nullable LogUpkeep upkeep;
    private final Platform platform;
    private final SystemEffects effects;
    private final EventDecoding decoding;
    private final Supplier<TypeIndex> types;
    private final Map<String, RunningProjection> running = new ConcurrentSkipListMap<>();
    private final PoolExhaustion exhaustion;

    /** False on a cluster node without the role {@code main}, which leaves projections to the others. */
    private final boolean runsProjections;

    /** Shared by all pollers of the log, because an event for one of them suggests more. */
    private final IdleBackoff polls;

    private volatile @Nullable BackgroundLoop upkeepLoop;
    private boolean isClosed;

    public SystemProjections(
            @Nullable LogStore log,
            Platform platform,
            SystemEffects effects,
            EventDecoding decoding,
            Supplier<TypeIndex> types,
            boolean runsProjections) {
        this.runsProjections = runsProjections;
        this.log = log;
        this.platform = platform;
        this.effects = effects;
        this.decoding = decoding;
        this.types = types;
        polls = new IdleBackoff(ProjectionWorker.POLL_INTERVAL, MAX_POLL_INTERVAL, platform.clock()::nanoTime);
        upkeep = log == null ? null : new LogUpkeep(log, platform, running::containsKey, polls);
        exhaustion = new PoolExhaustion(platform.clock());
    }

    /** Includes a class in the upkeep of the log, which starts with the first class that logs its events. */
    public void maintain(ActorType<?, ?> type) {
        if (upkeep != null && upkeep.add(type)) {
            startUpkeep(upkeep);
        }
    }

    private synchronized void startUpkeep(LogUpkeep work) {
        if (upkeepLoop == null && !isClosed) {
            upkeepLoop = platform.loop("casty-event-log", work::step);
            effects.wakeControl().whenOpen(upkeepLoop::wake);
            if (platform.isProduction()) { // a simulation's log notifies its readers
                effects.onEventLogged(this::endBackoff);
            }
        }
    }

    /** The event has yet to be committed, so this may only shorten the pause before the poll that finds it. */
    private void endBackoff() {
        var loop = upkeepLoop;
        if (polls.reset() && loop != null && effects.wakeControl().isOpen()) {
            running.values().forEach(RunningProjection::wake);
            loop.wake();
        }
    }

    private LogStore log(String projection) {
        if (log == null) {
            throw new IllegalStateException("the projection " + projection
                    + " needs the event log of a PostgreSQL journal or a simulation, but this system's journal"
                    + " has none");
        }
        return log;
    }

    @Override
    public Cancellable start(Projector projection) {
        return open(projection, null);
    }

    @Override
    public Cancellable start(Projector projection, ProjectionTransactions transactions) {
        return open(projection, Objects.requireNonNull(transactions, "transactions"));
    }

    private Cancellable open(Projector projection, @Nullable ProjectionTransactions transactions) {
        var name = projection.name();
        var store = log(name);
        if (!runsProjections) {
            return () -> {};
        }
        var emitters = new HashMap<String, ActorType<?, ?>>();
        projection.emitters().forEach(each -> emitters.put(each, types.get().require(each)));
        var cursor = store.open(
                projection,
                transactions,
                text -> effects.events().warn(projection.projectionClass(), text),
                () -> platform.dispatcher().park(PAUSE_NANOS));
        var started = new RunningProjection(
                projection, emitters, decoding, store, cursor, transactions, platform, effects, polls);
        if (!add(name, started)) {
            started.stop();
            throw new IllegalStateException("the projection " + name
                    + " can't be started, because this system is closed or already runs one with that name");
        }
        emitters.values().forEach(this::maintain);
        clearEarlierOutput(started);
        effects.wakeControl().whenOpen(started::start);
        return () -> {
            if (running.remove(name, started)) {
                started.stop();
            }
        };
    }

    /**
     * A rebuild is the only safe way back to the oldest event. If it isn't possible, the projection stays suspended instead of
     * failing the start, because the application has to run for an operator to rebuild it.
     */
    private void clearEarlierOutput(RunningProjection started) {
        var name = started.projector().name();
        var logger = LoggerFactory.getLogger(started.projector().projectionClass());
        try {
            if (log(name).progress().stream()
                    .anyMatch(each -> each.name().equals(name) && each.suspension() == Suspension.EARLIER_OUTPUT)) {
                rebuild(started, false);
                logger.warn("The projection {} is being rebuilt, because it has run before but had no position", name);
            }
        } catch (IllegalStateException | JournalException e) {
            logger.warn("The projection {} could not be checked or rebuilt at its start: {}", name, e.getMessage());
        }
    }

    private synchronized boolean add(String name, RunningProjection started) {
        return !isClosed && running.putIfAbsent(name, started) == null;
    }

    @Override
    public boolean await(String name, Duration timeout) {
        var local = running.get(name);
        try (var waiter = exhaustion.register(name, local == null ? null : local.transactions())) {
            return await(name, timeout, waiter);
        }
    }

    private boolean await(String name, Duration timeout, PoolExhaustion.Waiter waiter) {
        long deadline = platform.clock().nanoTime() + Timers.nanos(timeout);
        var progress = progressOf(name);
        long end = progress.end();
        var pause = ExponentialBackoff.ofMillis(FIRST_AWAIT_MILLIS, MAX_AWAIT_MILLIS);
        while (progress.suspension() != null || progress.position() < Math.min(end, progress.end())) {
            long remaining = deadline - platform.clock().nanoTime();
            if (remaining <= 0 || Thread.currentThread().isInterrupted()) {
                return false;
            }
            var local = running.get(name);
            if (local != null) {
                waiter.check(progress.position(), local.isWaitingToBegin());
                local.wake();
            }
            platform.dispatcher().park(Math.min(pause.nextNanos(), remaining));
            progress = progressOf(name);
        }
        return true;
    }

    private LogStore.Progress progressOf(String name) {
        return log(name).progress().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> unknown(name));
    }

    private static IllegalArgumentException unknown(String name) {
        return new IllegalArgumentException("there is no projection " + name);
    }

    @Override
    public void rebuild(String name) {
        rebuild(local(name), false);
    }

    @Override
    public void rebuildFromRetained(String name) {
        rebuild(local(name), true);
    }

    private void rebuild(RunningProjection local, boolean acceptsPurged) {
        ProjectionChecks.requireOnlyName(
                local.projector(), log(local.projector().name()).progress());
        local.rebuild(acceptsPurged);
    }

    private RunningProjection local(String name) {
        var local = running.get(name);
        if (local == null) {
            throw new IllegalArgumentException(
                    "this process doesn't run a projection " + name + "; it runs " + running.keySet());
        }
        return local;
    }

    @Override
    public void remove(String name) {
        if (running.containsKey(name)) {
            throw new IllegalStateException("the projection " + name + " can't be removed while it runs");
        } else if (!log(name).remove(name)) {
            throw unknown(name);
        }
    }

    @Override
    public List<ProjectionStatus> status() {
        return upkeep == null ? List.of() : upkeep.status();
    }

    public RepairableEffects repairs() {
        return new ProjectionRepairs(running, platform, effects.events());
    }

    public List<Figure> figures() {
        return upkeep == null ? List.of() : upkeep.figures();
    }

    public List<Health.Reason> health() {
        return upkeep == null ? List.of() : upkeep.health();
    }

    public void close() {
        BackgroundLoop loop;
        synchronized (this) {
            isClosed = true;
            loop = upkeepLoop;
        }
        running.forEach((name, each) -> {
            if (running.remove(name, each)) {
                each.stop();
            }
        });
        if (loop != null) {
            loop.stopGracefully();
        }
    }
}
