package dev.casty.runtime.actor.send;

import dev.casty.AskException;
import dev.casty.NoReplyException;
import dev.casty.UnhandledMessageException;
import dev.casty.codec.CodecException;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.AskEnvironment;
import dev.casty.runtime.actor.ask.BlockingAsk;
import dev.casty.runtime.actor.ask.RetryingRequest;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.origin.OriginMark;
import dev.casty.runtime.actor.origin.RepeatableTurn;
import org.jspecify.annotations.Nullable;

/** A read-only send to a durable actor. It travels as an ask, so that its turn doesn't commit and then lose a rejected change. */
final class AwaitedSend extends Ask {
    private final AskEnvironment system;

    private final long deadline;

    AwaitedSend(Object content, ActorEndpoint receiver, AskEnvironment system, OriginMark mark) {
        super(content, receiver);
        this.system = system;

        deadline = system.clock().nanoTime() + BlockingAsk.saturatedNanos(system.askTimeout());
        mark(mark, system.clock());
    }

    @Override
    public long nanosLeft() {
        return isDone() ? 0 : deadline - system.clock().nanoTime();
    }

    @Override
    protected EventBus events() {
        return system.eventBus();
    }

    @Override
    protected void onOutcome(@Nullable Listener listener) {
        var reason = failureReason();
        var failure = reason == null ? null : reason.toException();
        if (failure != null
                && !(failure instanceof NoReplyException
                        || failure instanceof UnhandledMessageException
                        || failure.getCause() instanceof CodecException)) {
            asked().deadLetter(message(), String.valueOf(failure.getMessage()));
        }
    }

    /** A receiver that asks the waiting sender times out, and must not be taken for one that only reads. */
    @Override
    protected @Nullable String violationIn(@Nullable AskException failure, RepeatableTurn turn) {
        boolean isUnconfirmed = system.clock().nanoTime() - deadline >= 0
                || (failure != null
                        && (RetryingRequest.isTemporary(failure) || failure.getCause() instanceof AskException));
        return isUnconfirmed ? unconfirmed(turn) : super.violationIn(failure, turn);
    }

    static String unconfirmed(RepeatableTurn turn) {
        return turn + OutcomeCodec.UNCONFIRMED + ". Send that after the last ask";
    }
}
