package dev.casty.runtime.durable.effects.saga;

import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.RetryingRequest;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.turn.Services;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.saga.SagaState.Effect;
import dev.casty.runtime.durable.effects.verdict.Evidence;
import dev.casty.runtime.durable.effects.verdict.Verdict;
import dev.casty.runtime.durable.parts.AskNotes.Kind;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.SagaStep;
import dev.casty.spi.Target;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The guard for version 3 of the defaults. If the verdict on a step is unknown, its undo method still runs, because it has to
 * cope with external work that never happened. Each of its messages to a durable actor follows the {@link Verdict} on what the step
 * has done to that actor: it is sent if that is done, kept as a dead letter if nothing has happened, and otherwise stops the undo.
 */
final class StrictUndoGuard implements UndoGuard {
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
    private boolean hasWithheld;

    /** Whether the method has sent a message to an actor that is not durable. */
    private boolean usesGateway;

    /** Outlasts the method's own {@code catch}. */
    private @Nullable RuntimeException failure;

    private String obstacle = "";

    StrictUndoGuard(SagaSession session, SagaDriver<?> driver) {
        this.session = session;
        activation = session.activation;
        reports = driver.reports;
        step = driver.machine().current();
        effect = driver.state().work().effect();
        isUndoMethod = driver.state().stage() == SagaState.Stage.ATTEMPTING;
        requests = new StepRequests(activation, step.name());
    }

    @Override
    public String obstacle() {
        return obstacle;
    }

    private boolean isInDoubt() {
        return effect == Effect.UNCERTAIN || requests.has(Kind.CALL_IN_DOUBT);
    }

    /** Whether the step can only have changed the outside world, so that its whole undo is about that. */
    private boolean isExternal(GeneratedRef to) {
        return !step.maySendTo(to.getClass()) && requests.isEmpty();
    }

    /** Whether the step has only called a gateway, with an unknown result, and the method reverses that in another way. */
    private boolean bypassesGateway() {
        return isUndoMethod && !usesGateway && requests.has(Kind.ONLY_CALL_IN_DOUBT);
    }

    @Override
    public void deliver(GeneratedRef to, Object message, Runnable send) {
        if (effect.lacksTransaction()) {
            session.deadLetters.keepUnsent(to, message);
        } else if ((isInDoubt() || effect == Effect.TRANSACTION_COMMITTED || bypassesGateway()) && !isExternal(to)) {
            messageCounts.merge(to.path(), 1, Integer::sum);
            undecided.add(new Message(to, message, send));
        } else {
            reportIfUnmatched((ActorEndpoint) to.target());
            send.run();
        }
    }

    /** An external step may have reached an actor through a static field, and a fan-out may undo a call that was refused. */
    private void reportIfUnmatched(ActorEndpoint receiver) {
        if (bypassesGateway()
                || (effect == Effect.UNCERTAIN && !Services.areProvidedTo(receiver))
                || requests.has(receiver.path(), Kind.CALL_NOT_DONE)) {
            SagaHazard.reportUnmatchedUndo(activation, step, receiver.path());
        }
    }

    /** A request without a reply can become a dead letter, and any other stops the method. */
    @Override
    public void ask(RetryingRequest request, Ask ask) {
        var type = request.receiver().knownType();
        if (!isInDoubt()) {
            reportIfUnmatched(request.receiver());
            return;
        }
        messageCounts.merge(request.path(), 1, Integer::sum);
        try {
            if (isDone(request.receiver())) {
                return;
            } else if (type == null || StepRequests.hasReply(type, ask.message())) {
                throw stop("asks " + request.path() + ", which the step hasn't changed");
            }
            withhold(GeneratedRef.of(type.ref((Target) request.receiver())), ask.message());
            ask.complete(null);
        } catch (RuntimeException e) {
            failure = e;
            throw e;
        }
    }

    @Override
    public boolean isGuess(GeneratedRef to) {
        usesGateway = true;
        return (isInDoubt() && !isExternal(to))
                || requests.has(to.path(), Kind.EXTERNAL_CALL_IN_DOUBT)
                || requests.has(Kind.ONLY_CALL_IN_DOUBT);
    }

    @Override
    public void finish() {
        if (failure != null) {
            throw failure;
        } else if (isInDoubt() && activation.persistence.effects().reachDurableActor()) {
            throw stop("sends a message that can't be matched with a change");
        }
        for (var each : undecided) {
            boolean isBesideGateway = usesGateway && effect == Effect.COMMITTED && !isInDoubt();
            if (isBesideGateway || isDone(each.receiver())) {
                each.send().run();
            } else {
                withhold(each.to(), each.content());
            }
        }
        if (isInDoubt() && isUndoMethod) {
            checkOtherReceivers();
        }
    }

    /** Returns whether one message reverses the step's work at an actor, or false if there is none. Stops the undo if that is unknown. */
    private boolean isDone(ActorEndpoint receiver) {
        var verdict = verdictOn(receiver, Services.areProvidedTo(receiver));
        if (verdict == Verdict.UNKNOWN
                || (verdict == Verdict.DONE && messageCounts.getOrDefault(receiver.path(), 0) > 1)) {
            throw stop("addresses " + receiver.path()
                    + ", although that part of the step may not have happened, or only in part");
        }
        return verdict == Verdict.DONE;
    }

    private Verdict verdictOn(ActorEndpoint receiver, boolean hasServices) {
        if (requests.has(Kind.CALL_IN_DOUBT)) {
            return Verdict.of(Evidence.MISSING); // its receiver may have changed any actor
        }
        // The undo may be asking an actor with a service to reverse the step's own request to that service. A step that
        // has
        // asked other actors has more likely failed before it got to this one, so that message is withheld with a
        // report.
        return requests.concerns(receiver.path())
                ? requests.verdictOn(receiver, hasServices)
                : Verdict.of(Evidence.rejected(hasExternalWork(), hasServices && !hasAskedActors()));
    }

    /**
     * An operator has to look at a message that its receiver may pass on to a service. That holds if the step has never addressed
     * the receiver, or has got no answer from it.
     */
    private void withhold(GeneratedRef to, Object message) {
        var deadLetter = session.deadLetters.keepUnsent(to, message);
        hasWithheld = true;
        boolean isUnanswered = requests.has(to.path(), Kind.ASKED) && Services.areProvidedTo(to.actorType());
        if (isUnanswered || (hasExternalWork() && !requests.concerns(to.path()))) {
            reports.add(deadLetter);
        }
    }

    /** A withheld message may have been meant for a change at another actor, and an undo may depend on a field that was rolled back. */
    private void checkOtherReceivers() {
        for (var each : requests.receivers()) {
            if (hasWithheld && !messageCounts.containsKey(each)) {
                throw stop("addresses an actor that the step hasn't changed, but not " + each + ", which it may have");
            } else if (messageCounts.isEmpty() && !requests.has(each, Kind.CALL_IN_DOUBT)) {
                SagaHazard.KEPT_CHANGE.report(
                        activation,
                        "has undone " + step.name() + " without a message to " + each
                                + ", which that step may have changed");
            }
        }
    }

    private boolean hasAskedActors() {
        return !requests.isEmpty() && !requests.has(Kind.ONLY_CALL_IN_DOUBT) && effect == Effect.UNCERTAIN;
    }

    private boolean hasExternalWork() {
        return step.hasRequest() || requests.has(Kind.ONLY_CALL_IN_DOUBT);
    }

    private IllegalStateException stop(String reason) {
        obstacle =
                "can't be undone safely, because its undo method " + reason + ". Reverse its work by hand, and skip it";
        return new IllegalStateException(step.name() + " " + obstacle);
    }
}
