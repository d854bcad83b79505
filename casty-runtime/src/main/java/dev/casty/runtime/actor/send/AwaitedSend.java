package dev.casty.runtime.actor.send;

import dev.casty.AskException;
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
        if (failure != null && (!failure.mayHaveBeenProcessed() || OutcomeCodec.decodeRefusal(failure) != null)) {
            asked().deadLetter(message(), String.valueOf(failure.getMessage()));
        }
    }

    @Override
    protected @Nullable String violationIn(AskException failure, RepeatableTurn turn) {
        return RetryingRequest.isTemporary(failure)
                ? turn + " can't confirm that its message to " + asked().path() + " only reads: " + failure.getMessage()
                : super.violationIn(failure, turn);
    }
}
