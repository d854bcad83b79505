package dev.casty.runtime.actor.subscription;

import dev.casty.stream.Emitted;
import dev.casty.stream.EventPosition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the events that an actor has failed on or refused. A restart ends the subscription, and the new instance
 * usually subscribes from just before that event, so it would otherwise restart again at once. Confined to the actor's
 * thread.
 */
public final class EventAttempts {
    /** By the emitter's path. */
    private final Map<String, Failure> failures = new HashMap<>();

    /** The events whose refusal has replaced the instance, by the emitter's path. */
    private final Map<String, Set<EventPosition>> refusals = new HashMap<>();

    private final CommitBackoff commits = new CommitBackoff();

    /** The failed attempts for one event, or for the end of the events. */
    record Failure(String id, int count, long firstNanos, long retryNanos) {}

    CommitBackoff commits() {
        return commits;
    }

    @Nullable
    Failure failureOf(EventInput input) {
        var failure = failures.isEmpty() ? null : failures.get(input.emitter());
        return failure != null && failure.id.equals(input.effectId()) ? failure : null;
    }

    /** {@code backoffNanos} takes the number of failures so far. */
    void failed(EventInput input, long nowNanos, IntToLongFunction backoffNanos) {
        var last = failureOf(input);
        int count = last == null ? 1 : last.count + 1;
        failures.put(
                input.emitter(),
                new Failure(
                        input.effectId(),
                        count,
                        last == null ? nowNanos : last.firstNanos,
                        nowNanos + backoffNanos.applyAsLong(count)));
    }

    void refusedAndReplaced(EventInput input) {
        forgetFailure(input);
        refusals.computeIfAbsent(input.emitter(), _ -> new HashSet<>()).add(input.position());
    }

    boolean wasRefused(Emitted<?> event) {
        return !refusals.isEmpty()
                && refusals.getOrDefault(event.emitter(), Set.of()).contains(event.position());
    }

    /** The actor has moved past the earlier refusals too. */
    void handled(EventInput input) {
        forgetFailure(input);
        var refused = refusals.isEmpty() ? null : refusals.get(input.emitter());
        if (refused != null) {
            refused.removeIf(each -> each.number() < input.position().number());
            refusals.remove(input.emitter(), Set.of());
        }
    }

    void forgetFailure(EventInput input) {
        if (failureOf(input) != null) {
            failures.remove(input.emitter());
        }
    }
}
