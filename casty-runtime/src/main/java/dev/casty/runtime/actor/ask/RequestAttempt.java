package dev.casty.runtime.actor.ask;

import dev.casty.AskException;
import dev.casty.runtime.actor.delivery.RequestTag;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.host.RemoteCaller;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The mailbox element for one attempt of a {@code once} request, from this node or another. */
public final class RequestAttempt extends RepeatedAsk {
    private final RequestTag tag;
    private final EventBus events;
    private final Caller caller;

    /** The receiver's lookup of the id. */
    private @Nullable Object lookup;

    private boolean wasUnstashed;

    /** Receives the outcome. */
    public interface Caller {
        /** Returns the time left until the caller's timeout. */
        long nanosLeft();

        /** See {@link Ask#caller}. */
        default @Nullable HostedActor actor() {
            return null;
        }

        /** Called once, on any thread; must be short. */
        void onOutcome(RequestAttempt attempt, @Nullable Object reply, @Nullable Throwable failure);
    }

    public RequestAttempt(Object content, ActorEndpoint asked, RequestTag tag, EventBus events, Caller caller) {
        super(content, asked);
        this.tag = tag;
        this.events = events;
        this.caller = caller;
    }

    /** Creates an attempt that has arrived from another node. */
    public static RequestAttempt received(
            Object content, ActorEndpoint asked, RequestTag tag, EventBus events, RemoteCaller remote) {
        return new RequestAttempt(content, asked, tag, events, new Caller() {
            @Override
            public long nanosLeft() {
                return remote.nanosLeft();
            }

            @Override
            public void onOutcome(RequestAttempt attempt, @Nullable Object reply, @Nullable Throwable failure) {
                // Switch threads, because this may be a journal's thread.
                remote.execute(() -> {
                    if (failure instanceof AskException why) {
                        remote.sendFailure(why);
                    } else {
                        remote.sendReply(attempt, reply);
                    }
                });
            }
        });
    }

    /** Records that an earlier instance of the receiver has unstashed this attempt, so that it keeps its place in line. */
    public void markUnstashed() {
        wasUnstashed = true;
    }

    public boolean wasUnstashed() {
        return wasUnstashed;
    }

    @Override
    public RequestTag tag() {
        return tag;
    }

    @Override
    public @Nullable HostedActor caller() {
        return caller.actor();
    }

    /** Returns the lookup, which is started unless the sender's thread or the receiver's has already done that. */
    public synchronized @Nullable Object startLookup(Supplier<@Nullable Object> start) {
        if (lookup == null) {
            lookup = start.get();
        }
        return lookup;
    }

    public synchronized @Nullable Object lookup() {
        return lookup;
    }

    public synchronized void replaceLookup(Object newer) {
        lookup = newer;
    }

    @Override
    public long nanosLeft() {
        return isDone() ? 0 : caller.nanosLeft();
    }

    @Override
    @Nullable
    Deadline sheddingDeadline() {
        long nanosLeft = caller instanceof RetryingRequest local ? local.nanosToDeadline() : caller.nanosLeft();
        return tag.number() < 0 ? new Deadline(nanosLeft, TimeUnit.MILLISECONDS.toNanos(-tag.number())) : null;
    }

    @Override
    protected EventBus events() {
        return events;
    }

    @Override
    protected void onOutcome(@Nullable Listener listener) {
        var failure = failure();
        caller.onOutcome(this, failure == null ? result() : null, failure == null ? null : withTrace(failure));
    }
}
