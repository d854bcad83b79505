package dev.casty.runtime.durable.effects.context;

import dev.casty.Cancellable;
import dev.casty.Health;
import dev.casty.runtime.actor.ask.LoadShedder;
import dev.casty.runtime.actor.ask.PendingRequests;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.actor.failure.AttemptOutcome;
import dev.casty.runtime.actor.host.OtherRelease;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.StateLocks;
import dev.casty.runtime.durable.effects.repair.ChangedActors;
import dev.casty.runtime.durable.effects.stream.EventWatches;
import dev.casty.runtime.durable.effects.wakeup.WakeUpGate;
import dev.casty.runtime.durable.fields.VaryingInitializers;
import dev.casty.runtime.time.Clock;
import dev.casty.runtime.time.RateLimit;
import dev.casty.runtime.time.Scheduler;
import dev.casty.spi.ActorType;
import dev.casty.spi.SagaActor;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.Measure;
import dev.casty.telemetry.StuckEffect;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Holds the system-wide state of deliveries and reminders, and reports their metrics and health. Thread-safe. */
public final class SystemEffects {
    private static final Measure STUCK = Measure.level(
            "casty.effects.stuck",
            "messages",
            "Deliveries, replies and reminders that have been failing or unanswered for at least a minute.");
    private static final Measure OLDEST =
            Measure.level("casty.effects.oldest", "seconds", "How long the oldest stuck effect has been failing.");

    private static final Measure STRANDED = Measure.level(
            "casty.stranded.actors",
            "actors",
            "Actors with due work whose reactivation has been failing for a minute, as when their class is missing.");

    private static final Duration MAX_SILENT_HOLD = Duration.ofMinutes(1);
    private static final String STILL_HELD =
            "reminders and stored deliveries are still held back a minute after the start;"
                    + " they do not run until the application calls startBackgroundWork()";

    public final LoadShedder shedder;
    public final DeferredSequences deferredSequences = new DeferredSequences();
    public final PendingRequests pendingRequests =
            new PendingRequests(Runtime.getRuntime().maxMemory() / 4);

    /** The attempts whose sender has stopped, by generation and delivery id. Its next activation takes their outcomes. */
    public final SuccessorCache<CompletableFuture<AttemptOutcome>> attemptsInFlight;

    /** Distinguishes this system from those that have run an actor before. */
    final long processId;

    final FailureRegistry registry;
    final ClockCorrectionWatch clockWatch = new ClockCorrectionWatch();

    private final Platform platform;
    private final EventBus events;
    private final WakeUpGate wakeControl;
    private final RetentionClock retentionClock;
    private final EventWatches eventWatches;
    private final WaitingSagas waitingSagas;
    private final Set<List<Class<?>>> discardedResults = ConcurrentHashMap.newKeySet();

    private final RateLimit refusalWarnings = new RateLimit(1, Duration.ofMinutes(1));
    private final Map<Class<?>, RateLimit> retentionWarnings = new ConcurrentHashMap<>();
    private final ChangedActors changedActors = new ChangedActors();
    private final StateLocks stateLocks = new StateLocks();
    private final VaryingInitializers initializers = new VaryingInitializers();
    private final Cancellable holdCheck;
    private volatile @Nullable Instant heldTooLongSince;
    private volatile Runnable logListener = () -> {};
    private final RequestAges requestAges = new RequestAges();
    private volatile Supplier<? extends List<? extends OtherRelease>> otherReleases = List::of;

    public SystemEffects(Platform platform, EventBus events, WakeUpGate wakeControl, EventWatches eventWatches) {
        processId = platform.clock().wallMillis() * 31 + platform.clock().nanoTime();
        this.eventWatches = eventWatches;
        this.platform = platform;
        this.events = events;
        this.wakeControl = wakeControl;
        retentionClock = new RetentionClock(platform.clock());
        shedder = new LoadShedder(platform.clock(), events);
        registry = new FailureRegistry(platform, events);
        waitingSagas = new WaitingSagas(platform.clock());
        attemptsInFlight = new SuccessorCache<>(platform.clock());
        holdCheck = wakeControl.isOpen()
                ? () -> {}
                : platform.scheduler().schedule(MAX_SILENT_HOLD.toNanos(), this::warnOfHold);
        wakeControl.whenOpen(holdCheck::cancel);
    }

    private void warnOfHold() {
        heldTooLongSince = clock().instant();
        platform.callbacks().execute(() -> events.warn(SystemEffects.class, STILL_HELD));
    }

    public Clock clock() {
        return platform.clock();
    }

    public Scheduler scheduler() {
        return platform.scheduler();
    }

    public RandomGenerator random() {
        return platform.random();
    }

    public EventBus events() {
        return events;
    }

    public WakeUpGate wakeControl() {
        return wakeControl;
    }

    public EventWatches eventWatches() {
        return eventWatches;
    }

    public VaryingInitializers initializers() {
        return initializers;
    }

    /** Logs, once for each handler, that the return value of a durable receiver goes nowhere. */
    public void discardedResult(ActorType<?, ?> receiver, Object message) {
        var handler = List.<Class<?>>of(receiver.actorClass(), message.getClass());
        // A saga's generated handlers return its status only for the sake of asks.
        boolean isSaga = SagaActor.class.isAssignableFrom(receiver.actorClass());
        if (!isSaga && !discardedResults.contains(handler) && discardedResults.add(handler)) {
            events.warn(
                    receiver.actorClass(),
                    receiver.name() + " returned a value for a delivered " + Descriptions.name(message)
                            + ". The value is"
                            + " discarded, because a durable receiver does not reply; deliver a message back if the"
                            + " sender needs it");
        }
    }

    /** Whether a class is due for another warning that it forgets requests early. */
    public boolean mayWarnOfRetention(Class<?> actorClass) {
        var limit = retentionWarnings.computeIfAbsent(actorClass, _ -> new RateLimit(1, Duration.ofMinutes(10)));
        return limit.take(clock().nanoTime()) >= 0;
    }

    /** Sets the task that runs when a handler adds an event to the event log, before its commit. It must be cheap. */
    public void onEventLogged(Runnable task) {
        logListener = task;
    }

    public void eventLogged() {
        logListener.run();
    }

    /** Returns the releases of the application's other running processes. Those that equal this one may be left out. */
    public List<? extends OtherRelease> otherReleases() {
        return otherReleases.get();
    }

    /** Sets the source of {@link #otherReleases}. It is called for each step of a saga, so it must be cheap. */
    public void setOtherReleases(Supplier<? extends List<? extends OtherRelease>> source) {
        otherReleases = source;
    }

    // ---- the wall clock

    public RetentionClock retentionClock() {
        return retentionClock;
    }

    public RequestAges requestAges() {
        return requestAges;
    }

    /** Reactivates the passivated actors whose reminders are now too far in the future. */
    public void clockWasSetBack() {
        clockWatch.clockWasSetBack(clock().wallMillis());
    }

    // ---- for operators

    public ChangedActors changedActors() {
        return changedActors;
    }

    public WaitingSagas waitingSagas() {
        return waitingSagas;
    }

    public StateLocks stateLocks() {
        return stateLocks;
    }

    /** Lets an actor whose stored state has been repaired be reactivated at once. Its stored retries still apply. */
    public void repaired(String path) {
        wakeControl.activated(path);
        changedActors.noLongerStranded(path);
        registry.take(path);
    }

    /**
     * Reports that this node can't create a clustered actor that is due. The journal repeats that every few seconds.
     */
    public void wakeUpRefused(String path, String reason) {
        wakeControl.refused(path);
        changedActors.stranded(path, reason);
        if (refusalWarnings.take(clock().nanoTime()) >= 0) {
            warnOfStranded(path, reason);
        }
    }

    public void warnOfStranded(String path, String reason) {
        changedActors.stranded(path, reason);
        events.warn(
                WakeUpGate.class,
                path + " has a reminder or a delivery that is due, but " + reason
                        + ". The work continues when the actor is spawned; casty-journal can delete its state if it is"
                        + " no longer needed");
    }

    /** Returns the stuck effects, oldest first. */
    public List<StuckEffect> stuck() {
        return Stream.concat(registry.stuck().stream(), waitingSagas.stuck().stream())
                .sorted(Comparator.comparing(StuckEffect::age).reversed())
                .toList();
    }

    public List<Figure> figures() {
        var stuck = stuck();
        return List.of(
                STRANDED.of(wakeControl.stranded()),
                STUCK.of(stuck.size()),
                OLDEST.of(stuck.isEmpty() ? 0 : stuck.getFirst().age().toSeconds()));
    }

    /** Returns a warning if any effect is stuck. It leaves out the cause, because health reports are often public. */
    public Optional<Health.Reason> health() {
        var since = heldTooLongSince;
        if (since != null && !wakeControl.isOpen()) {
            return Optional.of(Health.Reason.warning(STILL_HELD, since));
        }
        var effects = registry.stuck();
        var sagas = waitingSagas.byWait();
        var text = new StringJoiner("; ", "", "; the log has the cause");
        if (!effects.isEmpty()) {
            var oldest = effects.getFirst();
            text.add("stuck deliveries, replies or reminders: " + effects.size() + ". The oldest is " + oldest.message()
                    + " from " + oldest.sender() + " to " + oldest.receiver());
        }
        sagas.forEach((awaited, group) -> text.add("sagas that wait for " + awaited.description() + ": " + group.size()
                + ". The oldest is " + group.getFirst().sender() + " at "
                + group.getFirst().message()));
        return Stream.concat(effects.stream(), sagas.values().stream().flatMap(List::stream))
                .map(StuckEffect::age)
                .max(Comparator.naturalOrder())
                .map(age ->
                        Health.Reason.warning(text.toString(), clock().instant().minus(age)));
    }

    public void close() {
        holdCheck.cancel();
        registry.close();
    }
}
