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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
    private final Set<String> unchanged = new HashSet<>();
    private boolean hasHeld;

    /** The calls and deliveries, which are decided when all of the method's messages are known. */
    private final List<Message> undecided = new ArrayList<>();

    /** Outlasts the method's own {@code catch}. */
    private @Nullable RuntimeException failure;

    private String obstacle = "";

    private record Message(GeneratedRef to, Object content, Runnable send) {}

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
            undecided.add(new Message(to, message, send));
        } else {
            reportIfDoubtful(to.path());
            send.run();
        }
    }

    private boolean matchesChange(Message message) {
        var path = message.to.path();
        return !step.hasKnownReceivers()
                && !requests.hasDoubtfulCall(path)
                && messageCounts.getOrDefault(path, 0) == 1
                && changesOf((ActorEndpoint) message.to.target()) == 1;
    }

    private int changesOf(ActorEndpoint receiver) {
        int changes = requests.changesOf(receiver);
        if (changes == 0) {
            unchanged.add(receiver.path());
        }
        return changes;
    }

    private void hold(GeneratedRef to, Object message) {
        deadLetters.keepUnsent(to, message);
        hasHeld = true;
    }

    private IllegalStateException stop(String reason) {
        obstacle =
                "can't be undone safely, because its undo method " + reason + ". Reverse its work by hand, and skip it";
        return new IllegalStateException(step.name() + " " + obstacle);
    }

    /** Decides about a {@code once} request. One without a reply can become a dead letter, and any other stops the method. */
    void ask(RetryingRequest request, Ask ask) {
        int count = messageCounts.merge(request.path(), 1, Integer::sum);
        if (effect != Effect.UNCERTAIN || !waitsInDoubt) {
            reportIfDoubtful(request.path());
            return;
        }
        try {
            int changes = changesOf(request.receiver());
            var type = request.receiver().knownType();
            if (changes == 0
                    && type != null
                    && type.messages()
                                    .replyOf(type.messages()
                                            .indexOf(ask.message().getClass()))
                            == void.class) {
                hold(GeneratedRef.of(type.ref((Target) request.receiver())), ask.message());
                ask.complete(null);
            } else if (changes != 1 || count > 1 || requests.hasDoubtfulCall(request.path())) {
                throw stop("asks " + request.path() + ", which the step "
                        + (changes == 0 ? "hasn't changed" : "may have changed only in part"));
            } else {
                reportIfDoubtful(request.path()); // it may also refund a second request that was never made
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
        if (activation.persistence.effects().reachDurableActor()) {
            if (waitsInDoubt && effect == Effect.UNCERTAIN) {
                throw stop("sends a message that can't be matched with a change");
            }
            reportIfDoubtful("the receiver of a plain send");
        }
        var matching = undecided.stream().filter(this::matchesChange).toList();
        // Older defaults hold all messages or none, because half of an undo may be worse than none.
        boolean maySend = waitsInDoubt || matching.size() == undecided.size();
        for (var each : undecided) {
            if (maySend && matching.contains(each)) {
                reportIfDoubtful(each.to.path()); // the step may have failed between its request and a call
                each.send.run();
            } else if (waitsInDoubt && changesOf((ActorEndpoint) each.to.target()) != 0) {
                throw stop("addresses " + each.to.path() + ", which the step may have changed only in part");
            } else {
                hold(each.to, each.content);
            }
        }
        if (hasHeld && !unchanged.containsAll(requests.receivers())) {
            SagaHazard.HELD_UNDO.report(
                    activation,
                    "keeps a part of the undo of " + step.name()
                            + " as a dead letter, although that step has made requests");
        }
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
