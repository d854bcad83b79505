package dev.casty.runtime.durable.effects.saga;

import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.RetryingRequest;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.turn.Policy;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.saga.SagaState.Effect;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.SagaStep;
import dev.casty.spi.Target;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one run of an undo method from reversing what its step hasn't done. If the step was never committed, a message reaches a
 * durable actor only if it matches the step's one change to that actor. Any other is held for an operator.
 */
final class UndoGuard {
    private final Activation activation;
    private final SagaDeadLetters deadLetters;
    private final SagaStep step;
    private final Effect effect;
    private final StepRequests requests;
    private final boolean waitsInDoubt;

    private final Map<String, Integer> messageCounts = new HashMap<>();

    /** The calls and deliveries, which are decided when all of the method's messages are known. */
    private final List<Runnable> undecided = new ArrayList<>();

    /** Outlasts the method's own {@code catch}. */
    private @Nullable RuntimeException failure;

    private String obstacle = "";

    UndoGuard(Activation activation, SagaDeadLetters deadLetters, SagaStep step, Effect effect) {
        this.activation = activation;
        this.deadLetters = deadLetters;
        this.step = step;
        this.effect = effect;
        requests = new StepRequests(activation, step.name());
        waitsInDoubt = Policy.of(activation.type()).waitsInDoubt();
    }

    /** Returns why the undo needs an operator, or an empty string. */
    String obstacle() {
        return obstacle;
    }

    private boolean isUncommitted() {
        return effect == Effect.UNCERTAIN || effect.isOfTransaction();
    }

    /** Decides about a call or a delivery to a durable actor. */
    void deliver(GeneratedRef to, Object message, Runnable send) {
        if (effect == Effect.TRANSACTION_IN_DOUBT || effect == Effect.COMMITTED_WITHOUT_TRANSACTION) {
            deadLetters.keepUnsent(to, message);
        } else if (isUncommitted() && (step.maySendTo(to.getClass()) || waitsInDoubt && !requests.isEmpty())) {
            messageCounts.merge(to.path(), 1, Integer::sum);
            undecided.add(() -> decide(to, message, send));
        } else {
            reportIfDoubtful(to.path());
            send.run();
        }
    }

    private void decide(GeneratedRef to, Object message, Runnable send) {
        boolean mayReverseCall = step.hasKnownReceivers() || requests.hasDoubtfulCall(to.path());
        if (mayReverseCall
                || messageCounts.getOrDefault(to.path(), 0) > 1
                || requests.changesOf((ActorEndpoint) to.target()) != 1) {
            deadLetters.keepUnsent(to, message);
        } else {
            reportIfDoubtful(to.path()); // the step may have failed between its request and a call
            send.run();
        }
    }

    /** Decides about a {@code once} request. One without a reply can become a dead letter, and any other stops the method. */
    void ask(RetryingRequest request, Ask ask) {
        int count = messageCounts.merge(request.path(), 1, Integer::sum);
        if (effect != Effect.UNCERTAIN || !waitsInDoubt) {
            reportIfDoubtful(request.path());
            return;
        }
        try {
            int changes = requests.changesOf(request.receiver());
            var type = request.receiver().knownType();
            if (changes == 0
                    && type != null
                    && type.messages()
                                    .replyOf(type.messages()
                                            .indexOf(ask.message().getClass()))
                            == void.class) {
                deadLetters.keepUnsent(GeneratedRef.of(type.ref((Target) request.receiver())), ask.message());
                ask.complete(null);
            } else if (changes != 1 || count > 1) {
                obstacle = "can't be undone safely, because its undo method asks " + request.path()
                        + (changes == 0
                                ? ", which the step hasn't changed"
                                : ", which the step may have changed only in part")
                        + ". Reverse its work by hand, and skip it";
                throw new IllegalStateException(step.name() + " " + obstacle);
            }
        } catch (RuntimeException e) {
            failure = e;
            throw e;
        }
    }

    /** Called when the method has returned. */
    void finish() {
        if (failure != null) {
            throw failure;
        }
        if (activation.persistence.effects().hasHeldMessages()) {
            reportIfDoubtful("the receiver of a plain send");
        }
        undecided.forEach(Runnable::run);
    }

    private void reportIfDoubtful(String receiver) {
        if (effect == Effect.UNCERTAIN || requests.hasDoubtfulCall(receiver)) {
            SagaHazard.UNMATCHED_UNDO.report(
                    activation,
                    "has undone " + step.name() + " with a message to " + receiver
                            + ", although that part of the step may not have happened");
        }
    }
}
