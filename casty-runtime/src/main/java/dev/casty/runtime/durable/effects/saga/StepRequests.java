package dev.casty.runtime.durable.effects.saga;

import dev.casty.AskException;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.actor.ask.BlockingAsk;
import dev.casty.runtime.actor.ask.RetryingRequest;
import dev.casty.runtime.actor.delivery.CallSignal;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.origin.OriginMark;
import dev.casty.runtime.actor.send.ReadOnlyRule;
import dev.casty.runtime.actor.turn.Policy;
import dev.casty.runtime.durable.OnceAsks;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.parts.AskNotes;
import dev.casty.runtime.durable.parts.AskNotes.Note;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.OnceKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Observes which durable actors a step changes in other ways than by its calls. Its {@code once} requests are stored before they are
 * sent, and their receivers are asked for the outcomes only if the step fails. An instance lasts for one message.
 *
 * <p>A note without an id stands for a committed delivery or, if it has no effect, for a call that may not have been done.
 */
final class StepRequests {
    /** Stands for a number of changes that can't be found out. */
    static final int UNKNOWN = -1;

    /** Takes the place of an id for a number of an ordered source, which can't be looked up. */
    private static final String NUMBERED = " ";

    private final Activation activation;
    private final AskNotes notes;
    private final Map<String, RetryingRequest> asked = new HashMap<>();
    private final List<GeneratedRef> called = new ArrayList<>();
    private final List<GeneratedRef> delivered = new ArrayList<>();
    private @Nullable OnceAsks attempt;

    StepRequests(Activation activation, String step) {
        this.activation = activation;
        notes = new AskNotes(activation.parts, "step " + step);
    }

    // ---- an attempt

    void asks(RetryingRequest request) {
        attempt = attempt == null ? newAttempt() : attempt;
        long ageMillis = attempt.add(
                request.id() == null
                        ? new OnceAsks.Request(request.path(), NUMBERED, request.hasHadNoEffect(), () -> false)
                        : OnceAsks.Request.of(request));
        request.setAge(ReadOnlyRule.enforcedAge(activation.turn.actor(), request.receiver(), ageMillis));
        request.mark(new OriginMark(activation.turn.repeatable(), false, 0));
        asked.put(request.path(), request);
    }

    private OnceAsks newAttempt() {
        return new OnceAsks(activation.turn.actor(), activation.persistence, notes.scope());
    }

    void sends(GeneratedRef to, boolean isCall) {
        (isCall ? called : delivered).add(to);
    }

    /** Called before the attempt is committed or rolled back. */
    void attemptEnded(boolean hasSucceeded) {
        if (attempt != null || !isEmpty()) {
            (attempt == null ? newAttempt() : attempt).attemptEnded(hasSucceeded);
            called.stream()
                    .map(GeneratedRef::path)
                    .filter(each -> asked.containsKey(each) && !hasDoubtfulCall(each))
                    .forEach(each -> notes.setDespiteFailure(
                            notes.all().size(), new Note(each, "", Note.NO_EFFECT), WakeTime.NEVER));
        }
        if (hasSucceeded && !called.isEmpty() && !delivered.isEmpty()) {
            notes.addAll(delivered.stream()
                    .map(each -> new Note(each.path(), "", activation.wallMillis()))
                    .toList());
        }
    }

    /** Records a refused call of a step whose other calls may be done. */
    void callWasRefused(String receiver) {
        notes.addAll(List.of(new Note(receiver, "", Note.NO_EFFECT)));
    }

    void clear() {
        notes.clear();
    }

    // ---- after a failure

    boolean isEmpty() {
        return notes.all().isEmpty();
    }

    /** Returns the paths of the actors that the step may have changed. */
    List<String> receivers() {
        return notes.all().stream()
                .filter(Note::mayHaveEffect)
                .map(Note::receiver)
                .distinct()
                .toList();
    }

    boolean hasDoubtfulCall(String receiver) {
        return notes.all().contains(new Note(receiver, "", Note.NO_EFFECT));
    }

    /** Returns how often each actor has been changed, without those that haven't. Only this attempt's receivers can be asked. */
    Map<String, Integer> changes(boolean mayFence) {
        var changes = new LinkedHashMap<String, Integer>();
        for (var path : receivers()) {
            var request = asked.get(path);
            try {
                changes.put(
                        path,
                        request == null || !mayFence && !request.hasSucceeded()
                                ? UNKNOWN
                                : changesOf(request.receiver()));
            } catch (AskException e) {
                changes.put(path, UNKNOWN);
            }
        }
        changes.values().removeIf(count -> count == 0);
        return changes;
    }

    /**
     * Returns how often the step has changed an actor, or {@link #UNKNOWN}. A request that hasn't arrived never will.
     *
     * @throws AskException if a later try may succeed
     */
    int changesOf(ActorEndpoint receiver) {
        int changes = 0;
        try {
            for (var each : notes.all()) {
                if (each.mayHaveEffect() && each.receiver().equals(receiver.path())) {
                    if (each.id().equals(NUMBERED)) {
                        return UNKNOWN;
                    }
                    changes += each.id().isEmpty() || fence(receiver, each) ? 1 : 0;
                }
            }
            return changes;
        } catch (AskException e) {
            if (RetryingRequest.isTemporary(e) && Policy.of(activation.type()).waitsInDoubt()) {
                throw e;
            }
            return UNKNOWN;
        }
    }

    /** Unlike a handler's own ask, this releases none of its messages. */
    private boolean fence(ActorEndpoint receiver, Note note) {
        var system = activation.turn.actor().environment();
        var request = new RetryingRequest(
                system, receiver, new OnceKey.Request(note.id(), -1, CallSignal.FENCE), system.askTimeout());
        request.setAge(Math.max(1, activation.wallMillis() - note.millis()));
        var ask = new BlockingAsk(CallSignal.FENCE, request, system, system.askTimeout());
        request.deliver(ask);
        return !Boolean.FALSE.equals(ask.await());
    }
}
