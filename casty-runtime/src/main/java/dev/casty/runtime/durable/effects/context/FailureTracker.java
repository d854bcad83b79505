package dev.casty.runtime.durable.effects.context;

import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.actor.retry.AttemptHistory;
import dev.casty.runtime.actor.retry.RetryPolicy;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.effects.repair.EffectListing;
import dev.casty.runtime.durable.parts.OutboxEntry;
import dev.casty.runtime.durable.parts.StoredRetry;
import dev.casty.spi.ActorType;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the failing deliveries, replies and reminders of one activation, with their attempts. When the activation
 * ends, the {@link FailureRegistry} keeps them for the next one, so that a stop does not reset a backoff. Thread-safe.
 */
public final class FailureTracker {
    /** An exception's message may contain a whole response. */
    private static final int MAX_CAUSE_LENGTH = 2_000;

    private static final String PARKED = "it is not retried until the process restarts or an operator retries it: ";

    private static final String ERASED_CAUSE = "(erased)";

    /** The heap that a tracker takes for each effect, in addition to the cause. */
    private static final int EFFECT_BYTES = 900;

    /** Several times the delay after which a stopped actor with pending work is reactivated. */
    private static final long RETENTION_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** How late the wake-up of an evicted actor may be. After that, it has presumably moved to another node. */
    private static final long GRACE_NANOS = TimeUnit.MINUTES.toNanos(5);

    final String path;
    final Class<?> actorClass;

    private final SystemEffects system;
    private final Map<String, Failing> failing = new LinkedHashMap<>();
    /** The previous activation's failures. Each counts only once it is looked up, because its effect may be gone. */
    private final Map<String, Failing> inherited;

    private final boolean wasEvicted;
    private volatile boolean isEvicted;

    private volatile boolean isEmpty;
    private boolean isClosed;

    /**
     * Describes an effect.
     *
     * @param key identifies the effect within its actor
     * @param receiver the path of the actor that has to handle it
     * @param message the name of its message
     */
    public record Subject(String key, String receiver, String message) {
        public static Subject of(OutboxEntry delivery, String receiver, @Nullable ActorType<?, ?> receiverType) {
            return new Subject(delivery.id(), receiver, delivery.message().nameFor(receiverType));
        }
    }

    /** An effect with its history. {@code reports} counts how often listeners were told that it is stuck. */
    public record Failing(Subject subject, AttemptHistory attempts, String lastCause, int reports) {}

    /**
     * Inherits the previous activation's failures. For the retries that an evicted one has stored, this process's copy has monotonic
     * times, but is outdated if another node has run the actor since.
     */
    public FailureTracker(String path, Class<?> actorClass, SystemEffects system, List<StoredRetry> retries) {
        this.path = path;
        this.actorClass = actorClass;
        this.system = system;
        var previous = system.registry.take(path);
        var known = previous == null ? Map.<String, Failing>of() : previous.history();
        wasEvicted = previous != null && previous.isEvicted;
        inherited = known.isEmpty() && retries.isEmpty() ? Collections.emptyMap() : new HashMap<>();
        if (!wasEvicted) {
            inherited.putAll(known);
        }
        for (var each : retries) {
            var copy = wasEvicted && each.process() == system.processId ? known.get(each.key()) : null;
            inherited.put(each.key(), copy == null ? fromStored(each) : copy);
        }
        isEmpty = inherited.isEmpty();
    }

    private synchronized Map<String, Failing> history() {
        var history = new HashMap<>(inherited);
        history.putAll(failing);
        return history;
    }

    /** Whether no effect has a history. Takes no lock. */
    public boolean isEmpty() {
        return isEmpty;
    }

    public synchronized boolean isFailing(String key) {
        return failing.containsKey(key);
    }

    public synchronized boolean hasFailing() {
        return !failing.isEmpty();
    }

    /** Like {@link #hasFailing()}, but also counts a previous activation's failure whose effect is still pending. */
    public synchronized boolean hasFailing(Predicate<String> isPending) {
        return hasFailing() || inherited.keySet().stream().anyMatch(isPending);
    }

    public synchronized int failingCount() {
        return failing.size();
    }

    /** Records a failure of the handler. A rejection is parked, because each attempt would repeat the work that precedes it. */
    public AttemptHistory failed(Subject subject, RetryPolicy policy, boolean isPermanent, Throwable cause) {
        boolean isRejection = OutcomeCodec.isRejection(cause);
        return update(subject, (isRejection ? PARKED : "") + Descriptions.withRootCause(cause), before -> {
            var attempts = before.failed(policy, isPermanent, now(), system.random());
            return isRejection ? attempts.parked(policy, now()) : attempts;
        });
    }

    /** Returns the history of a parked effect, which is exhausted once its policy ends it, or null for any other. */
    public @Nullable Failing ifParked(String key) {
        var known = isEmpty ? null : of(key);
        if (known == null || !known.attempts().isParked()) {
            return null;
        }
        update(known.subject(), known.lastCause(), before -> before.at(now()));
        return of(key);
    }

    /** Records an attempt that failed through no fault of the handler. */
    public AttemptHistory missed(Subject subject, Throwable cause) {
        return update(subject, Descriptions.withRootCause(cause), before -> before.missed(now(), system.random()));
    }

    /** Starts the clock for an attempt that has been waiting for a while. */
    public synchronized void unanswered(Subject subject, long sinceNanos, String cause) {
        if (of(subject.key()) == null) {
            update(subject, cause, _ -> AttemptHistory.none(sinceNanos));
        }
    }

    private synchronized AttemptHistory update(Subject subject, String cause, UnaryOperator<AttemptHistory> change) {
        var known = of(subject.key());
        var attempts = change.apply(known == null ? AttemptHistory.none(now()) : known.attempts());
        int reports = known == null ? 0 : known.reports();
        put(new Failing(subject, attempts, Descriptions.abbreviate(cause, MAX_CAUSE_LENGTH), reports));
        return attempts;
    }

    /** Returns the history of an effect, or null if it has not failed. */
    public synchronized @Nullable Failing of(String key) {
        var previous = inherited.remove(key);
        if (previous != null) {
            put(previous);
        }
        return failing.get(key);
    }

    /** Returns the remaining backoff of an effect; zero or less if it may be attempted now. */
    public synchronized long waitNanos(String key) {
        var known = of(key);
        return known == null ? 0 : known.attempts().waitNanos(now());
    }

    /** Allows the next attempt now. Returns false if the effect has not failed. */
    public synchronized boolean endBackoff(String key) {
        var known = of(key);
        if (known != null) {
            update(known.subject(), known.lastCause(), before -> before.retryingAt(now()));
        }
        return known != null;
    }

    public void clear(OutboxEntry delivery) {
        if (!isEmpty) {
            clear(delivery.id());
        }
    }

    /** Forgets an effect that has an outcome. */
    public synchronized void clear(String key) {
        inherited.remove(key);
        if (failing.remove(key) != null && failing.isEmpty()) {
            system.registry.remove(this);
        }
        isEmpty = failing.isEmpty() && inherited.isEmpty();
    }

    /**
     * Forgets all histories, so that a later incarnation does not inherit the backoff of a reminder with the same name.
     */
    public synchronized void clearAll() {
        inherited.clear();
        List.copyOf(failing.keySet()).forEach(this::clear);
        isEmpty = true;
    }

    /** Replaces the causes, which may quote erased values and are stored if the actor is evicted. */
    public synchronized void eraseCauses() {
        for (var effects : List.of(failing, inherited)) {
            effects.replaceAll((key, was) -> new Failing(was.subject(), was.attempts(), ERASED_CAUSE, was.reports()));
        }
    }

    private void put(Failing entry) {
        if (failing.isEmpty() && !isClosed) {
            system.registry.add(this);
        }
        failing.put(entry.subject().key(), entry);
        isEmpty = false;
    }

    public synchronized List<Failing> all() {
        return List.copyOf(failing.values());
    }

    /** Returns the failures for an operator's listing, by key. */
    public Map<String, EffectListing.Failure> listed() {
        var now = system.clock().instant();
        var failures = new HashMap<String, EffectListing.Failure>();
        for (var each : all()) {
            var since = now.minusNanos(now() - each.attempts().sinceNanos());
            var failure = new EffectListing.Failure(since, each.attempts().total(), each.lastCause());
            failures.put(each.subject().key(), failure);
        }
        return failures;
    }

    /** Notes that an effect was reported as stuck. */
    synchronized void reported(String key) {
        failing.computeIfPresent(
                key, (_, was) -> new Failing(was.subject(), was.attempts(), was.lastCause(), was.reports() + 1));
    }

    /** Ends the activation's reports. The history is kept for a while, unless the actor continues on another node. */
    public synchronized void close(boolean isMoving) {
        isClosed = true;
        if (!isEmpty) {
            system.registry.remove(this);
            if (!isMoving) {
                system.registry.retain(this, 0, now() + RETENTION_NANOS);
            }
        }
    }

    private Failing fromStored(StoredRetry stored) {
        var subject = new Subject(stored.key(), stored.receiver(), stored.message());
        var attempts = stored.attemptsAt(now(), system.clock().wallMillis());
        boolean hasRestarted = attempts.isParked() && stored.process() != system.processId;
        return new Failing(subject, hasRestarted ? attempts.retryingAt(now()) : attempts, stored.cause(), 0);
    }

    private StoredRetry toStored(Failing effect) {
        var subject = effect.subject();
        return new StoredRetry(
                subject.key(),
                subject.receiver(),
                subject.message(),
                effect.lastCause(),
                system.processId,
                system.clock().wallMillis(),
                effect.attempts().shiftedBy(-now()));
    }

    /**
     * Ends an activation that is evicted until its next retry, and returns what it has to store. Its effects stay among
     * the stuck ones unless those of all evicted actors take {@code maxBytes}. From then on, only an actor that has had a place
     * gets one: replacing the oldest entries would lose every history, because the actors return in turn.
     */
    public synchronized List<StoredRetry> closeUntilRetry(long maxBytes) {
        isClosed = true;
        system.registry.remove(this);
        if (!failing.isEmpty() && (wasEvicted || system.registry.evictedBytes() < maxBytes)) {
            long bytes = 0;
            long waitNanos = 0;
            for (var each : failing.values()) {
                bytes += EFFECT_BYTES + each.lastCause().length();
                waitNanos = Math.max(waitNanos, each.attempts().waitNanos(now()));
            }
            isEvicted = true;
            system.registry.retain(this, bytes, now() + waitNanos + GRACE_NANOS);
        }
        return failing.values().stream().map(this::toStored).toList();
    }

    private long now() {
        return system.clock().nanoTime();
    }
}
