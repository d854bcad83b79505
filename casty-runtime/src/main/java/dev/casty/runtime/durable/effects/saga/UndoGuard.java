package dev.casty.runtime.durable.effects.saga;

import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.RetryingRequest;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.send.ReadOnlyUndo;
import dev.casty.runtime.actor.turn.Services;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.saga.SagaState.Effect;
import dev.casty.runtime.durable.effects.verdict.Verdict;
import dev.casty.runtime.durable.parts.AskNotes.Kind;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.SagaStep;
import dev.casty.spi.Target;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one run of an undo method, or of a method that gets its results, from reversing what its step hasn't done.
 *
 * <p>If the verdict on a step is unknown, its undo method still runs, because it has to
 * cope with external work that never happened. Each of its messages to a durable actor follows the {@link Verdict} on what the step
 * has done to that actor: it is sent if that is done, and stops the undo if that is unknown. If nothing has happened, it may still
 * reach the actor's service as a {@link ReadOnlyUndo}, and is otherwise kept as a dead letter.
 */
final class UndoGuard {
    private final SagaSession session;
    private final Activation activation;
    private final SagaReports reports;
    private final SagaStep step;
    private final Effect effect;
    private final StepRequests requests;

    /** The durable actors that the method has addressed, and how often. */
    private final Map<String, Integer> messageCounts = new HashMap<>();

    private final List<Message> undecided = new ArrayList<>();
    private final boolean isUndoMethod;

    /** The dead letters of the messages that the method wasn't allowed to send. */
    private final List<String> withheld = new ArrayList<>();

    /** The durable actors to which a message was sent without a check. */
    private final SequencedSet<ActorEndpoint> unchecked = new LinkedHashSet<>();

    /** Whether the method has sent a message to an actor that is not durable. */
    private boolean usesGateway;

    /** Outlasts the method's own {@code catch}. */
    private @Nullable RuntimeException failure;

    private String obstacle = "";

    /** A call or a delivery that is decided when all of the method's messages are known. */
    private record Message(GeneratedRef to, Object content, Runnable send) {
        ActorEndpoint receiver() {
            return (ActorEndpoint) to.target();
        }
    }

    UndoGuard(SagaSession session, SagaDriver<?> driver) {
        this.session = session;
        activation = session.activation;
        reports = driver.reports;
        step = driver.machine().current();
        effect = driver.state().work().effect();
        isUndoMethod = driver.state().stage() == SagaState.Stage.ATTEMPTING;
        requests = new StepRequests(activation, step.name());
    }

    /** Returns why the undo needs an operator, or an empty string. */
    String obstacle() {
        return obstacle;
    }

    private boolean isInDoubt() {
        return effect == Effect.UNCERTAIN;
    }

    /** Whether the step can only have changed the outside world, so that its whole undo is about that. */
    private boolean isExternal() {
        return !step.reachesActors() && requests.isEmpty();
    }

    /** Decides about a call or a delivery to a durable actor. */
    void deliver(GeneratedRef to, Object message, Runnable send) {
        if (effect.lacksTransaction()) {
            session.deadLetters.keepUnsent(to, message);
        } else if ((isInDoubt() || effect == Effect.TRANSACTION_COMMITTED) && !isExternal()) {
            messageCounts.merge(to.path(), 1, Integer::sum);
            undecided.add(new Message(to, message, send));
        } else {
            unchecked.add((ActorEndpoint) to.target());
            send.run();
        }
    }

    /** Decides about a {@code once} request. A doubtful one becomes a dead letter if it has no reply, and otherwise stops the method. */
    void ask(RetryingRequest request, Ask ask) {
        var type = request.receiver().knownType();
        if (!isInDoubt()) {
            unchecked.add(request.receiver());
            return;
        }
        messageCounts.merge(request.path(), 1, Integer::sum);
        try {
            if (isDone(request.receiver())) {
                return;
            } else if (type == null || StepRequests.hasReply(type, ask.message())) {
                throw stop("asks " + request.path() + ", which the step hasn't changed");
            }
            keepFromChanging(GeneratedRef.of(type.ref((Target) request.receiver())), ask.message());
            ask.complete(null);
        } catch (RuntimeException e) {
            failure = e;
            throw e;
        }
    }

    /** Notes a call or a delivery to an actor that is not durable. Returns whether a change of a durable one would be a guess. */
    boolean isGuess(GeneratedRef to) {
        usesGateway = true;
        return (isInDoubt() && !isExternal())
                || requests.has(to.path(), Kind.EXTERNAL_CALL_IN_DOUBT)
                || requests.has(Kind.UNMATCHED_CALL);
    }

    /** Called when the method has returned. Throws if it has an {@link #obstacle}. */
    void finish() {
        if (failure != null) {
            throw failure;
        } else if (isInDoubt() && activation.persistence.effects().reachDurableActor()) {
            throw stop("sends a message that can't be matched with a change");
        }
        var matched = undecided.stream().filter(each -> isDone(each.receiver())).toList();
        for (var each : undecided) {
            if (matched.contains(each)) {
                each.send().run();
            } else {
                keepFromChanging(each.to(), each.content());
            }
        }
        unchecked.forEach(this::reportIfUnmatched);
        requests.relays().forEach(reports::receiverHasAsked);
        if (isInDoubt() && isUndoMethod) {
            checkOtherReceivers();
        }
    }

    /** Returns whether one message reverses the step's work at an actor, or false if there is none. Stops the undo if that is unknown. */
    private boolean isDone(ActorEndpoint receiver) {
        var path = receiver.path();
        var parts = requests.verdictsOn(receiver);
        var verdict = Verdict.ofParts(parts);
        if (verdict == Verdict.NOTHING) {
            return false;
        } else if (verdict == Verdict.UNKNOWN
                || messageCounts.getOrDefault(path, 0) > 1
                || requests.has(path, Kind.CALL_NOT_DONE)) {
            throw stop("addresses " + path + ", although that part of the step may not have happened, or only in part");
        } else if (parts.size() > 1) {
            reports.unmatchedUndo(step.name(), path); // the message may also reverse the parts without an effect
        }
        return true;
    }

    /**
     * Handles a message to an actor that the step hasn't changed. The actor's service may still have work to reverse, which the step
     * has requested itself. But if the step can address that actor, the message may reverse one that was never sent.
     */
    private void keepFromChanging(GeneratedRef to, Object message) {
        var receiver = (ActorEndpoint) to.target();
        boolean mayReverseOwnRequest = (step.hasRequest() || step.hasService()) && !requests.concerns(to.path());
        boolean isForService = requests.mayHaveUsedService(receiver)
                || (mayReverseOwnRequest && !step.reachesActors() && Services.areProvidedTo(receiver));
        if (isForService && ReadOnlyUndo.succeeds(activation.turn.actor(), receiver, message)) {
            if (requests.mayHaveUsedService(receiver) && ReadOnlyUndo.mayReadState(to.actorType(), message)) {
                reports.undoMayHaveMissedWork(step.name(), to.path());
            }
            return;
        }
        var deadLetter = session.deadLetters.keepUnsent(to, message);
        withheld.add(deadLetter);
        if (isForService || mayReverseOwnRequest) {
            reports.add(deadLetter);
        }
    }

    /**
     * A gateway or a service with an abstract type may work through actors, so a message in its place may reverse nothing. Less
     * likely, an external step has reached an actor through a static field, or a fan-out undoes a call that was refused.
     */
    private void reportIfUnmatched(ActorEndpoint receiver) {
        boolean followsExternalStep = effect == Effect.UNCERTAIN && !Services.areProvidedTo(receiver);
        boolean bypassesGateway = isUndoMethod && !usesGateway && requests.has(Kind.UNMATCHED_CALL);
        if (bypassesGateway || (followsExternalStep && step.hasAbstractService())) {
            reports.unmatchedUndo(step.name(), receiver.path());
        } else if (followsExternalStep || requests.has(receiver.path(), Kind.CALL_NOT_DONE)) {
            SagaHazard.UNMATCHED_UNDO.report(
                    activation,
                    "has undone " + step.name() + " with a message to " + receiver.path()
                            + ", although that part of the step may not have happened");
        }
    }

    /** A withheld message may have been meant for a change at another actor, and an undo may depend on a field that was rolled back. */
    private void checkOtherReceivers() {
        for (var each : requests.receivers()) {
            if (!withheld.isEmpty() && !messageCounts.containsKey(each)) {
                withheld.forEach(reports::add);
            } else if (messageCounts.isEmpty()) {
                SagaHazard.KEPT_CHANGE.report(
                        activation,
                        "has undone " + step.name() + " without a message to " + each
                                + ", which that step may have changed");
            }
        }
    }

    private IllegalStateException stop(String reason) {
        obstacle =
                "can't be undone safely, because its undo method " + reason + ". Reverse its work by hand, and skip it";
        return new IllegalStateException(step.name() + " " + obstacle);
    }
}
