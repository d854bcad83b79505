package dev.casty.runtime.durable.effects.outbox;

import dev.casty.Result;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.actor.host.CallResult;
import dev.casty.runtime.actor.retry.RetryPolicy;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.durable.effects.context.EffectContext;
import dev.casty.runtime.durable.effects.context.EffectMessage;
import dev.casty.runtime.durable.effects.context.FailureTracker.Subject;
import dev.casty.runtime.durable.parts.CallTable;
import dev.casty.runtime.durable.parts.SagaNotes;
import dev.casty.runtime.durable.parts.StoredReply;
import dev.casty.telemetry.ActorInfo;
import dev.casty.telemetry.MessageInfo;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Hands the outcomes of an actor's calls to its {@code @OnResult} methods. Confined to the actor's thread. */
final class CallResults {
    private final EffectContext activation;
    private final CallTable table;

    /** The calls with an outcome that is not queued: its handler is backing off, or the actor can't handle it now. */
    private final Set<OpenCall> waiting = new LinkedHashSet<>();

    /** The calls whose result the current instance has in its queue or its stash. */
    private final Set<OpenCall> offered = new LinkedHashSet<>();

    CallResults(EffectContext activation) {
        this.activation = activation;
        table = activation.parts.calls();
    }

    void offerWaiting() {
        if (!waiting.isEmpty()) {
            List.copyOf(waiting).forEach(this::offer);
        }
    }

    /** Offers a result again whose backoff has ended. */
    void retry(OpenCall call) {
        if (waiting.contains(call)) {
            offer(call);
        }
    }

    /** A restart has discarded the queued and stashed results. */
    void restarted() {
        waiting.addAll(offered);
        offered.clear();
    }

    void offer(OpenCall call) {
        if (offered.contains(call)) {
            return;
        }
        waiting.add(call);
        long wait = activation.failures.isEmpty() ? 0 : activation.failures.waitNanos(failureKey(call));
        if (wait > 0) {
            call.retry.setWithin(wait);
        } else if (call.stored().isOrphan()) {
            discard(call);
        } else if (activation.canHandle() && !call.awaitsWithdrawal()) {
            try {
                activation.host.enqueueFirst(new ResultMessage(call, decode(call)));
                waiting.remove(call);
                offered.add(call);
            } catch (RuntimeException e) { // from a codec, or from the constructor of the message
                failed(call, e);
            }
        }
    }

    private Object decode(OpenCall call) {
        var type = call.receiverType();
        var sent = call.stored().message().decode(type, activation.host.surroundings());
        var outcome = call.stored().reply();
        int number = type.messages().indexOf(sent.getClass());
        boolean isWithdrawn = outcome.state() == StoredReply.State.NO_REPLY
                && call.needsCertainty()
                && OutcomeCodec.isWithdrawn(outcome.reason());
        Result<?> result = switch (outcome.state()) {
            case DONE ->
                new Result.Done<@Nullable Object>(outcome.reply(type.codecs(), number, activation.host.surroundings()));
            case REFUSED ->
                new SagaNotes(activation.parts).isDoubted(call.id)
                        ? new Result.Unknown<>()
                        : new Result.Refused<>(outcome.reason());
            case PENDING, NO_REPLY ->
                isWithdrawn ? new Result.Refused<>(OutcomeCodec.WITHDRAWN) : new Result.Unknown<>();
        };
        var refusal = outcome.state() == StoredReply.State.REFUSED
                ? outcome.knownException(type.codecs(), activation.host.surroundings())
                : null;
        var message = new CallResult(
                type.standsFor().actorClass(),
                type.messages().classOf(number),
                sent,
                result,
                call.id,
                refusal,
                isWithdrawn);
        return call.content == null
                ? activation.host.observe(MessageInfo.Kind.MESSAGE, message)
                : ObservedMessage.followUp(
                        call.content, (ActorInfo) activation.host.self().target(), message);
    }

    private void discard(OpenCall call) {
        var reason = "the result of the call " + call.id + ", whose incarnation has been deleted";
        var report =
                activation.deadLetter(activation.path, call.stored().message().type(), reason);
        table.remove(call.id);
        call.close();
        activation.commit(report);
    }

    /** A result is retried without a limit, because dropping it would abandon whatever the call is a step of. */
    private void failed(OpenCall call, Throwable cause) {
        offered.remove(call);
        waiting.add(call);
        var subject = new Subject(
                failureKey(call),
                activation.path,
                "the result of " + call.stored().message().simpleName());
        var attempts = activation.failures.failed(subject, RetryPolicy.EXTERNAL, false, cause);
        call.retry.setWithin(attempts.waitNanos(activation.nanoTime()));
    }

    private static String failureKey(OpenCall call) {
        return call.id + " result";
    }

    void forget(OpenCall call) {
        waiting.remove(call);
        offered.remove(call);
        if (!activation.failures.isEmpty()) {
            activation.failures.clear(failureKey(call));
        }
    }

    /** A result on its way through its handler. If it is stashed, it simply stays in the table. */
    private final class ResultMessage extends EffectMessage {
        private final OpenCall call;

        ResultMessage(OpenCall call, Object content) {
            super(content);
            this.call = call;
        }

        @Override
        public boolean begin() {
            return activation.isCurrent() && offered.contains(call);
        }

        @Override
        public void complete(@Nullable Object result) {
            table.remove(call.id);
        }

        @Override
        public EffectMessage stash() {
            return this;
        }

        @Override
        public void afterCommit() {
            if (table.get(call.id) == null) {
                call.close();
            }
        }

        @Override
        public void failed(Throwable cause) {
            if (activation.isCurrent()) {
                CallResults.this.failed(call, cause);
            }
        }
    }
}
