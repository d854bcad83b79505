package dev.casty.runtime.durable.effects.saga;

import dev.casty.AskException;
import dev.casty.runtime.actor.ask.BlockingAsk;
import dev.casty.runtime.actor.ask.RetryingRequest;
import dev.casty.runtime.actor.delivery.CallSignal;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.origin.OriginMark;
import dev.casty.runtime.actor.send.ReadOnlyRule;
import dev.casty.runtime.actor.turn.RequestOutcome;
import dev.casty.runtime.actor.turn.Services;
import dev.casty.runtime.durable.OnceAsks;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.verdict.Evidence;
import dev.casty.runtime.durable.effects.verdict.Verdict;
import dev.casty.runtime.durable.parts.AskNotes;
import dev.casty.runtime.durable.parts.AskNotes.Kind;
import dev.casty.runtime.durable.parts.AskNotes.Note;
import dev.casty.spi.ActorType;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.OnceKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the evidence about what a step has done to other actors. Its {@code once} requests are stored before they are sent,
 * and their receivers are asked for the outcomes only if the step fails. An instance lasts for one message.
 */
final class StepRequests {
    /** Stands for a number of changes that can't be found out. */
    static final int UNKNOWN = -1;

    private final Activation activation;
    private final AskNotes notes;
    private final Map<String, RetryingRequest> asked = new HashMap<>();
    private final List<GeneratedRef> called = new ArrayList<>();
    private final List<GeneratedRef> delivered = new ArrayList<>();
    /** This attempt's requests without a reply to actors with a service. They can only be orders. */
    private final List<RetryingRequest> orders = new ArrayList<>();

    private final Set<String> relays = new LinkedHashSet<>();

    private @Nullable OnceAsks attempt;

    StepRequests(Activation activation, String step) {
        this.activation = activation;
        notes = AskNotes.ofStep(activation.parts, step);
    }

    // ---- an attempt

    void asks(RetryingRequest request, Object message) {
        attempt = attempt == null ? newAttempt() : attempt;
        long ageMillis = attempt.add(request);
        ReadOnlyRule.reportIfForgotten(activation.turn.actor(), request.receiver(), ageMillis);
        request.setAge(ageMillis);
        request.mark(new OriginMark(activation.turn.early().repeatable(), false, 0));
        asked.put(request.path(), request);
        var type = request.receiver().knownType();
        if (type != null && !hasReply(type, message) && Services.areProvidedTo(type)) {
            orders.add(request);
        }
    }

    static boolean hasReply(ActorType<?, ?> receiver, Object message) {
        return receiver.messages().replyOf(receiver.messages().indexOf(message.getClass())) != void.class;
    }

    private OnceAsks newAttempt() {
        return new OnceAsks(activation.turn, notes.scope());
    }

    void sends(GeneratedRef to, boolean isCall) {
        (isCall ? called : delivered).add(to);
    }

    /** Called before the attempt is committed or rolled back. */
    void attemptEnded(boolean hasSucceeded) {
        if (attempt != null || !isEmpty()) {
            (attempt == null ? newAttempt() : attempt).attemptEnded(hasSucceeded);
        }
        if (!hasSucceeded) {
            Stream.concat(called.stream(), delivered.stream())
                    .map(GeneratedRef::path)
                    .distinct()
                    .forEach(each -> noteOnce(Note.ofCall(each, Kind.ROLLED_BACK)));
            asked.values().stream()
                    .filter(this::isAnsweredByService)
                    .map(RetryingRequest::path)
                    .sorted()
                    .forEach(each -> noteOnce(Note.ofAnswer(each)));
        } else if (!called.isEmpty()) {
            delivered.forEach(each -> notes.add(new Note(each.path(), "", activation.wallMillis(), Kind.DELIVERED)));
        }
    }

    private boolean isAnsweredByService(RetryingRequest request) {
        return request.outcome().get() == RequestOutcome.DONE && Services.areProvidedTo(request.receiver());
    }

    private void noteOnce(Note note) {
        if (!has(note.receiver(), note.kind())) {
            notes.setDespiteFailure(notes.all().size(), note, AskNotes.WITH_SCOPE);
        }
    }

    /** Records a call that is not known to be done. */
    void callEnded(String receiver, Kind kind) {
        notes.add(Note.ofCall(receiver, kind));
    }

    void clear() {
        notes.clear();
    }

    // ---- after a failure

    boolean isEmpty() {
        return notes.isEmpty();
    }

    boolean has(Kind kind) {
        return notes.all().stream().anyMatch(each -> each.kind() == kind);
    }

    boolean has(String receiver, Kind kind) {
        return notesOf(receiver).anyMatch(each -> each.kind() == kind);
    }

    /** Whether anything is known about a message to an actor. */
    boolean concerns(String receiver) {
        return notesOf(receiver).findAny().isPresent();
    }

    private Stream<Note> notesOf(String receiver) {
        return notes.all().stream().filter(each -> each.receiver().equals(receiver));
    }

    /** Returns an actor that has carried out an order of this attempt, perhaps through its service and without a change. */
    Optional<String> receiverOfOrder() {
        return orders.stream()
                .filter(each -> each.outcome().get() == RequestOutcome.DONE)
                .map(RetryingRequest::path)
                .findFirst();
    }

    /** Returns the receivers that, as the lookups so far show, have rejected a request after making one of their own. */
    Set<String> relays() {
        return relays;
    }

    /** Returns the paths of the actors that the step may have changed. */
    List<String> receivers() {
        return notes.all().stream()
                .filter(Note::mayHaveChanged)
                .map(Note::receiver)
                .distinct()
                .toList();
    }

    /**
     * Returns the verdict on each of the step's messages to an actor, as far as it concerns actors. A request that hasn't
     * arrived never will.
     *
     * @throws AskException if a later try may succeed
     */
    List<Verdict> verdictsOn(ActorEndpoint receiver) {
        boolean isCommitted = has(receiver.path(), Kind.DELIVERED);
        return notesOf(receiver.path())
                .filter(each -> each.kind() != Kind.ANSWERED)
                .filter(each -> !isCommitted || each.kind() != Kind.ROLLED_BACK)
                .map(each -> Verdict.of(new Evidence(answerTo(each, receiver), false, false)))
                .toList();
    }

    private Evidence.Answer answerTo(Note note, ActorEndpoint receiver) {
        return switch (note.kind()) {
            case ASKED, FAILED, FAILED_OUTSIDE -> lookUp(receiver, note);
            case UNHANDLED, REFUSED, REFUSED_LATE, ROLLED_BACK, CALL_NOT_DONE, ANSWERED -> Evidence.Answer.REJECTED;
            case DELIVERED -> Evidence.Answer.HANDLED;
            case EXTERNAL_CALL_IN_DOUBT, UNMATCHED_CALL -> Evidence.Answer.MISSING;
        };
    }

    /** Whether a handler of an actor may have reached a service for the step, without changing a field. */
    boolean mayHaveUsedService(ActorEndpoint receiver) {
        return notesOf(receiver.path()).anyMatch(each -> switch (each.kind()) {
            case FAILED_OUTSIDE -> true;
            case ASKED, FAILED, ANSWERED -> Services.areProvidedTo(receiver);
            default -> false;
        });
    }

    /** Returns how often each actor has been changed, without those that haven't. Only this attempt's receivers can be asked. */
    Map<String, Integer> changes() {
        var changes = new LinkedHashMap<String, Integer>();
        for (var path : receivers()) {
            var request = asked.get(path);
            try {
                changes.put(path, request != null ? changesOf(request.receiver()) : UNKNOWN);
            } catch (AskException _) {
                changes.put(path, UNKNOWN);
            }
        }
        changes.values().removeIf(count -> count == 0);
        return changes;
    }

    /** Returns how often the step has changed an actor's state, or {@link #UNKNOWN}. Throws like {@link #verdictsOn}. */
    private int changesOf(ActorEndpoint receiver) {
        var answers = notesOf(receiver.path())
                .filter(Note::mayHaveChanged)
                .map(each -> each.kind() == Kind.DELIVERED ? Evidence.Answer.HANDLED : lookUp(receiver, each))
                .toList();
        return answers.contains(Evidence.Answer.MISSING)
                ? UNKNOWN
                : Collections.frequency(answers, Evidence.Answer.HANDLED);
    }

    /** Asks whether a request has changed its receiver, and blocks its id. Unlike a handler's own ask, this releases none of its messages. */
    private Evidence.Answer lookUp(ActorEndpoint receiver, Note note) {
        if (note.id().equals(Note.NO_ID)) {
            return note.mayHaveChanged() ? Evidence.Answer.MISSING : Evidence.Answer.REJECTED;
        }
        var system = activation.turn.actor().environment();
        var request = new RetryingRequest(
                system, receiver, new OnceKey.Request(note.id(), -1, CallSignal.FENCE), system.askTimeout());
        request.setAge(note.mayHaveChanged() ? Math.max(1, activation.wallMillis() - note.millis()) : 0);
        var ask = new BlockingAsk(CallSignal.FENCE, request, system, system.askTimeout());
        try {
            request.deliver(ask);
            return Boolean.FALSE.equals(ask.await()) ? Evidence.Answer.REJECTED : Evidence.Answer.HANDLED;
        } catch (AskException e) {
            if (RetryingRequest.isTemporary(e)) {
                throw e;
            } else if (OutcomeCodec.traceIn(e) == OutcomeCodec.Trace.ONCE_REQUEST) {
                relays.add(receiver.path());
                return Evidence.Answer.REJECTED;
            }
            return Evidence.Answer.MISSING;
        }
    }
}
