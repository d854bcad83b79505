package dev.casty.runtime.actor.ask;

import dev.casty.AskCycleException;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.MessageWait;
import dev.casty.runtime.actor.telemetry.Descriptions;

/** The wait of an actor that is blocked until an ask has an outcome, in {@code ask} or on the ask's future. */
public final class AskWait implements MessageWait {
    private final ActorEndpoint waiter;
    private final Ask ask;
    /** Whether the waiter stops waiting before the ask times out. It may then get the reply in another way. */
    private final boolean endsEarly;

    public AskWait(ActorEndpoint waiter, Ask ask, boolean endsEarly) {
        this.waiter = waiter;
        this.ask = ask;
        this.endsEarly = endsEarly;
    }

    public Ask ask() {
        return ask;
    }

    @Override
    public ActorEndpoint waiter() {
        return waiter;
    }

    @Override
    public ActorEndpoint receiver() {
        return ask.asked() instanceof RetryingRequest request ? request.receiver() : ask.asked();
    }

    /** A deferred reply may come from any thread, so it doesn't depend on what the receiver waits for. */
    @Override
    public boolean isPending() {
        boolean isDeferred = ask.asked() instanceof RetryingRequest request ? request.isDeferred() : ask.isDeferred();
        return !endsEarly && !isDeferred && !ask.isDone();
    }

    @Override
    public boolean isPlainAsk() {
        return ask instanceof BlockingAsk && !(ask.asked() instanceof RetryingRequest);
    }

    @Override
    public boolean hasShortTimeout() {
        return ask instanceof TimedAsk timed && timed.hasShortTimeout();
    }

    @Override
    public boolean isAsk() {
        return true;
    }

    @Override
    public void abort(String deadlock) {
        Ask.CallerGaveUp failure = () -> new AskCycleException(deadlock);
        ask.fail(failure);
    }

    @Override
    public String describe(ActorEndpoint blocker) {
        return (ask instanceof FutureAsk ? "waits for the future of an ask to " : "asks ")
                + ask.asked().path() + " (" + Descriptions.name(ask.message()) + ")";
    }
}
