package dev.casty.runtime.durable.effects.outbox;

import dev.casty.Result;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.actor.host.CallResult;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.context.FailureTracker.Subject;
import dev.casty.runtime.durable.effects.context.InboxItem;
import dev.casty.runtime.durable.effects.verdict.Verdict;
import dev.casty.runtime.durable.parts.StoredReply;
import dev.casty.telemetry.ActorInfo;
import dev.casty.telemetry.MessageInfo;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of a call on its way to its {@code @OnResult} method. It is retried without a limit, because dropping it would
 * abandon whatever the call is a step of. If it is stashed, it simply stays in the table. Confined to the actor's thread.
 */
final class PendingResult extends InboxItem {
    private final OpenCall call;

    PendingResult(Activation activation, OpenCall call) {
        super(activation, call, call.id);
        this.call = call;
    }

    static String failureKey(OpenCall call) {
        return call.id + " result";
    }

    @Override
    protected Subject subject() {
        return new Subject(failureKey(call), activation.path, "the result of " + call.messageName());
    }

    @Override
    protected boolean isPending() {
        return activation.parts.calls().get(call.id) != null;
    }

    @Override
    protected boolean isReady() {
        return !call.awaitsWithdrawal();
    }

    @Override
    protected boolean endsWithoutHandler() {
        var stored = call.stored();
        if (stored.isOrphan()) {
            var reason = "the result of the call " + call.id + ", whose incarnation has been deleted";
            consume();
            call.close();
            activation.write(
                    activation.deadLetter(activation.path, stored.message().type(), reason));
        }
        return stored.isOrphan();
    }

    @Override
    protected Object decode() {
        var type = call.receiverType();
        var sent = call.stored().message().decode(type, activation.surroundings());
        var outcome = call.stored().reply();
        int number = type.messages().indexOf(sent.getClass());
        var verdict = activation.isSaga() ? new CallEvidence(activation).verdictOn(call.stored(), sent) : null;
        boolean isWithdrawn =
                outcome.state() == StoredReply.State.NO_REPLY && verdict == Verdict.NOTHING && call.needsCertainty();
        Result<?> result = switch (outcome.state()) {
            case DONE ->
                new Result.Done<@Nullable Object>(outcome.reply(type.codecs(), number, activation.surroundings()));
            case REFUSED ->
                verdict == Verdict.UNKNOWN ? new Result.Unknown<>() : new Result.Refused<>(outcome.reason());
            case PENDING, NO_REPLY ->
                isWithdrawn ? new Result.Refused<>(OutcomeCodec.WITHDRAWN) : new Result.Unknown<>();
        };
        var refusal = outcome.state() == StoredReply.State.REFUSED
                ? outcome.knownException(type.codecs(), activation.surroundings())
                : null;
        var message = new CallResult(
                type.standsFor().actorClass(), type.messages().classOf(number), sent, result, call.id, refusal);
        return call.content == null
                ? activation.host.observe(MessageInfo.Kind.MESSAGE, message)
                : ObservedMessage.followUp(
                        call.content, (ActorInfo) activation.host.self().target(), message);
    }

    @Override
    protected void consume() {
        activation.parts.calls().remove(call.id);
    }

    @Override
    protected void handled() {
        if (!isPending()) {
            call.close();
        }
    }
}
