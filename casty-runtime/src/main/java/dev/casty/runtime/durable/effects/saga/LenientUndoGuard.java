package dev.casty.runtime.durable.effects.saga;

import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.RetryingRequest;
import dev.casty.runtime.actor.turn.Services;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.saga.SagaState.Effect;
import dev.casty.runtime.durable.parts.AskNotes.Kind;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.SagaStep;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The guard for versions 1 and 2 of the defaults, which never waits for an operator. If the step was never committed, its
 * calls and deliveries are sent only if each matches the step's one change to its receiver. Any other doubt is reported.
 */
final class LenientUndoGuard implements UndoGuard {
    private final Activation activation;
    private final SagaDeadLetters deadLetters;
    private final SagaStep step;
    private final Effect effect;
    private final StepRequests requests;
    private final Map<String, Integer> messageCounts = new HashMap<>();
    private final List<Message> undecided = new ArrayList<>();
    private final Set<String> unchanged = new HashSet<>();

    LenientUndoGuard(SagaSession session, SagaStep step, Effect effect) {
        activation = session.activation;
        deadLetters = session.deadLetters;
        this.step = step;
        this.effect = effect;
        requests = new StepRequests(activation, step.name());
    }

    @Override
    public void deliver(GeneratedRef to, Object message, Runnable send) {
        if (effect.lacksTransaction()) {
            deadLetters.keepUnsent(to, message);
        } else if (effect != Effect.COMMITTED && step.maySendTo(to.getClass())) {
            messageCounts.merge(to.path(), 1, Integer::sum);
            undecided.add(new Message(to, message, send));
        } else {
            reportIfDoubtful(to.path());
            send.run();
        }
    }

    @Override
    public void ask(RetryingRequest request, Ask ask) {
        messageCounts.merge(request.path(), 1, Integer::sum);
        reportIfDoubtful(request.path());
    }

    @Override
    public boolean isGuess(GeneratedRef to) {
        return false;
    }

    /** It holds all messages or none, because half of an undo may be worse than none. */
    @Override
    public void finish() {
        if (activation.persistence.effects().reachDurableActor()) {
            reportIfDoubtful("the receiver of a plain send");
        }
        if (undecided.stream().filter(this::matchesChange).count() == undecided.size()) {
            undecided.forEach(each -> reportIfDoubtful(each.to().path()));
            undecided.forEach(each -> each.send().run());
            return;
        }
        undecided.forEach(each -> deadLetters.keepUnsent(each.to(), each.content()));
        if (!unchanged.containsAll(requests.receivers()) || undecided.stream().anyMatch(this::mayReachService)) {
            SagaHazard.HELD_UNDO.report(
                    activation,
                    "keeps a part of the undo of " + step.name()
                            + " as a dead letter, although that step has made requests");
        }
    }

    private boolean matchesChange(Message message) {
        var path = message.to().path();
        if (step.hasKnownReceivers()
                || requests.has(path, Kind.CALL_NOT_DONE)
                || requests.has(path, Kind.ROLLED_BACK)
                || messageCounts.getOrDefault(path, 0) != 1) {
            return false;
        }
        int changes = requests.changesOf(message.receiver());
        if (changes == 0) {
            unchanged.add(path);
        }
        return changes == 1;
    }

    private boolean mayReachService(Message message) {
        var path = message.to().path();
        boolean mayHaveRun = requests.concerns(path) ? requests.has(path, Kind.ASKED) : step.hasRequest();
        return requests.has(path, Kind.FAILED_OUTSIDE)
                || (mayHaveRun && Services.areProvidedTo(message.to().actorType()));
    }

    @Override
    public String obstacle() {
        return "";
    }

    private void reportIfDoubtful(String receiver) {
        if (effect == Effect.UNCERTAIN || requests.has(receiver, Kind.CALL_NOT_DONE)) {
            SagaHazard.reportUnmatchedUndo(activation, step, receiver);
        }
    }
}
