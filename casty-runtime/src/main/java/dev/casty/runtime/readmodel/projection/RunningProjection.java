package dev.casty.runtime.readmodel.projection;

import dev.casty.Cancellable;
import dev.casty.journal.JournalException;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.effects.context.SystemEffects;
import dev.casty.runtime.readmodel.query.EventDecoding;
import dev.casty.runtime.storage.readmodel.LockedPartitions;
import dev.casty.runtime.storage.readmodel.LogRecord;
import dev.casty.runtime.storage.readmodel.LogStore;
import dev.casty.runtime.storage.readmodel.LogStore.Handling;
import dev.casty.runtime.storage.readmodel.Partitioning;
import dev.casty.runtime.storage.readmodel.ProjectionChecks;
import dev.casty.runtime.time.BackgroundLoop;
import dev.casty.runtime.time.Clock;
import dev.casty.runtime.time.IdleBackoff;
import dev.casty.spi.ActorType;
import dev.casty.spi.Projector;
import dev.casty.stream.Logged;
import dev.casty.stream.ProjectionTransactions;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A projection that this process runs, with one worker for each partition. Thread-safe. */
final class RunningProjection {
    /** How long an event with an unknown component is left to the nodes of a release that has that component. */
    private static final long POSTPONE_MILLIS = 5_000;

    private final Projector projection;
    private final Clock clock;
    private final Map<String, ActorType<?, ?>> emitters;
    private final EventDecoding decoding;
    private final LogStore.Cursor cursor;
    private final @Nullable ProjectionTransactions transactions;
    private final List<WorkerFailures> failures = new ArrayList<>();
    private final List<BackgroundLoop> loops = new CopyOnWriteArrayList<>();
    private final @Nullable Cancellable notifications;
    private volatile boolean isStarted;

    /** {@code emitters} has the classes by their stable names. */
    RunningProjection(
            Projector projection,
            Map<String, ActorType<?, ?>> emitters,
            EventDecoding decoding,
            LogStore log,
            LogStore.Cursor cursor,
            @Nullable ProjectionTransactions transactions,
            Platform platform,
            SystemEffects effects,
            IdleBackoff polls) {
        this.projection = projection;
        this.emitters = emitters;
        clock = platform.clock();
        this.decoding = decoding;
        this.cursor = cursor;
        this.transactions = transactions;
        notifications = log.listen(this::wake);
        var parallelism = new Parallelism(projection, effects);
        for (int number = 0; number < parallelism.workers(); number++) {
            var own = new WorkerFailures(projection, number, effects, platform.scheduler());
            failures.add(own);
            var worker = new ProjectionWorker(
                    number,
                    projection.batchSize(),
                    cursor,
                    this::handle,
                    parallelism,
                    own,
                    notifications == null ? polls : null);
            loops.add(platform.loop("casty-projection-" + projection.name() + "-" + number, worker::step));
        }
    }

    private Handling handle(LockedPartitions partitions, LogRecord record, Supplier<Connection> connection)
            throws Exception {
        var emitter = emitters.get(record.emitterType());
        if (emitter == null) {
            throw ProjectionChecks.unknownEmitter(projection, record.emitterType());
        }
        var logged = decoding.decode(emitter, record);
        ProjectionChecks.requireHandler(projection, emitter, record.type(), partitions.handledEvents());
        if (!partitions.key().isEmpty() && !partitions.includes(record.id(), keyHash(emitter, logged))) {
            return new Handling.NotDue();
        }
        if (!ProjectionChecks.handles(projection, emitter, record.type())) {
            projection.handle(logged, connection); // fails for a class that is newer than the projection's code
            var type = EventDecoding.currentName(emitter, record);
            return partitions.passedEvents().contains(type)
                    ? new Handling.Applied()
                    : new Handling.Unrecorded(null, type);
        }
        var unknown = EventDecoding.unknownComponent(emitter, record);
        if (unknown != null && Math.abs(clock.wallMillis() - record.timeMillis()) < POSTPONE_MILLIS) {
            return new Handling.Postponed();
        } else if (unknown != null && !partitions.ignoredComponents().contains(unknown)) {
            return new Handling.Unrecorded(unknown, null);
        }
        projection.handle(logged, connection);
        return new Handling.Applied();
    }

    private int keyHash(ActorType<?, ?> emitter, Logged<?> logged) {
        var keyType = emitter.key();
        boolean isOwnKey = keyType != null && keyType.prefix().equals(projection.partitionBy() + "-");
        return Partitioning.hash(isOwnKey ? logged.key() : projection.partitionKey(logged.event()));
    }

    Projector projector() {
        return projection;
    }

    /** Returns null if the projection uses the journal's own connections. */
    @Nullable
    ProjectionTransactions transactions() {
        return transactions;
    }

    List<WorkerFailures> failures() {
        return failures;
    }

    boolean isWaitingToBegin() {
        return failures.stream().anyMatch(WorkerFailures::isWaitingToBegin);
    }

    LogStore.Skip skip(PendingEvent event) {
        return cursor.skip(event.partitions(), event.id());
    }

    void start() {
        isStarted = true;
        wake();
    }

    void wake() {
        if (isStarted) {
            loops.forEach(BackgroundLoop::wake);
        }
    }

    void rebuild(boolean acceptsPurged) {
        try {
            cursor.rebuild(acceptsPurged, this::reset);
        } catch (IllegalStateException | JournalException e) {
            throw e;
        } catch (Exception e) {
            throw notRebuilt(e);
        }
        failures.forEach(WorkerFailures::clear);
        wake();
    }

    private void reset(Supplier<Connection> connection) {
        boolean exists;
        try {
            exists = projection.reset(connection);
        } catch (Exception e) {
            throw notRebuilt(e);
        }
        if (!exists) {
            throw new IllegalStateException("the projection " + projection.name()
                    + " can't be rebuilt, because it would apply its events twice. Add an @OnRebuild method"
                    + " that empties its tables");
        }
    }

    private IllegalStateException notRebuilt(Throwable cause) {
        return new IllegalStateException(
                "the rebuild of the projection " + projection.name() + " failed: " + Descriptions.withRootCause(cause)
                        + ". A retry is safe",
                cause);
    }

    void stop() {
        if (notifications != null) {
            notifications.cancel();
        }
        loops.forEach(BackgroundLoop::stopGracefully);
        failures.forEach(WorkerFailures::close);
        cursor.close();
    }
}
