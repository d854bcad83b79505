package dev.casty.runtime.durable.effects.stream;

import dev.casty.AskException;
import dev.casty.AskTimeoutException;
import dev.casty.Cancellable;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.actor.host.ActorEndpoint;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One request of an {@link EventFeed}. Message listeners don't see it, because it is not the application's message. */
final class FeedAsk extends Ask {
    /** Longer than a wait lasts, even if the actor's node checks its watches only once per renewal period. */
    private static final long TIMEOUT_NANOS = 2 * EventWatches.RENEWAL_NANOS + TimeUnit.SECONDS.toNanos(5);

    private final FeedContext context;
    private final Callback callback;
    private final long deadline;

    private volatile @Nullable Cancellable timeout;

    /** Receives the outcome, on a thread that holds no locks. */
    @FunctionalInterface
    interface Callback {
        void onOutcome(FeedAsk ask, @Nullable Object reply, @Nullable AskException failure);
    }

    FeedAsk(EventRequest request, ActorEndpoint receiver, FeedContext context, Callback callback) {
        super(request, receiver);
        this.context = context;
        this.callback = callback;
        deadline = context.nanoTime() + TIMEOUT_NANOS;
    }

    /** Sends the request from another thread, because the route to a clustered actor may block. */
    FeedAsk send() {
        timeout = context.platform()
                .scheduler()
                .schedule(TIMEOUT_NANOS, () -> fail(() -> new AskTimeoutException(asked().path() + " did not answer")));
        context.execute(() -> {
            try {
                asked().deliver(this);
            } catch (AskException e) {
                fail(() -> e);
            }
        });
        return this;
    }

    /** Leaves the request without an outcome, because its reply would otherwise be reported as a dead letter. */
    void cancelTimeout() {
        var scheduled = timeout;
        if (scheduled != null) {
            scheduled.cancel();
        }
    }

    @Override
    public long nanosLeft() {
        return isDone() ? 0 : deadline - context.nanoTime();
    }

    @Override
    protected EventBus events() {
        return context.events();
    }

    @Override
    protected void onOutcome(@Nullable Listener listener) {
        cancelTimeout();
        context.execute(this::report);
    }

    private void report() {
        Object reply;
        try {
            reply = result();
        } catch (AskException e) {
            callback.onOutcome(this, null, e);
            return;
        }
        callback.onOutcome(this, reply, null);
    }
}
