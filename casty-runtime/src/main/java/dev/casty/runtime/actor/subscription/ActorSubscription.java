package dev.casty.runtime.actor.subscription;

import dev.casty.Cancellable;
import dev.casty.runtime.actor.host.Barrier;
import dev.casty.runtime.actor.retry.RetryPolicy;
import dev.casty.runtime.actor.send.ReceivingCell;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.stream.Emitted;
import dev.casty.stream.EventPosition;
import dev.casty.topic.SubscriptionEnded;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Passes the events of one emitter to one actor. It takes the next event only when the previous one has been handled or
 * refused, so it puts at most one message into the mailbox, and a slow subscriber costs no memory.
 *
 * <p>An event that fails is offered again after a backoff: by this subscription if the instance has stayed, and
 * otherwise by the one that the next instance starts. Confined to the actor's thread unless noted.
 */
public final class ActorSubscription {
    /** After this many skipped events, the actor's other messages get a turn. */
    private static final int MAX_SKIPPED = 1_000;

    private final Subscriber subscriber;
    private final EventAttempts attempts;
    private final String emitter;
    private final List<Class<?>> ignored;
    private EventPosition position;
    private @Nullable EventInput current;
    private Cancellable anchor = () -> {};
    private volatile @Nullable EventCursor cursor;
    private volatile @Nullable Cancellable retry;
    private volatile boolean isCanceled;

    public ActorSubscription(Subscriber subscriber, String emitter, EventPosition after, List<Class<?>> ignored) {
        this.subscriber = subscriber;
        attempts = subscriber.attempts();
        this.emitter = emitter;
        this.ignored = ignored;
        position = after;
    }

    /**
     * Starts to read once the running handler has returned.
     *
     * @param lifetime the timer whose cancellation calls {@link #close}
     */
    public void start(EventCursor opened, Cancellable lifetime) {
        cursor = opened;
        anchor = lifetime;
        wake();
    }

    /** Makes the actor look for the next event. Thread-safe. */
    public void wake() {
        if (!isCanceled) {
            subscriber.runBetweenMessages(this::fetch);
        }
    }

    /** Thread-safe. */
    public void close() {
        isCanceled = true;
        var opened = cursor;
        if (opened != null) {
            opened.close();
        }
        var scheduled = retry;
        if (scheduled != null) {
            scheduled.cancel();
        }
        subscriber.stuckEvents().remove(this);
    }

    boolean isCanceled() {
        return isCanceled;
    }

    ReceivingCell cell() {
        return subscriber.cell();
    }

    CommitBackoff commits() {
        return attempts.commits();
    }

    private void fetch() {
        for (int skipped = 0; current == null && !isCanceled; skipped++) {
            if (skipped == MAX_SKIPPED) {
                cell().enqueue(new Barrier(this::wake));
                return;
            }
            switch (Objects.requireNonNull(cursor, "cursor").next()) {
                case EventCursor.Event(var event) -> take(event);
                case EventCursor.End(var cause) -> {
                    var text = Optional.ofNullable(cause).map(Descriptions::describe);
                    offer(new EventInput(this, emitter, position, new SubscriptionEnded(emitter, position, text)));
                }
                case EventCursor.None() -> {
                    return;
                }
            }
        }
    }

    private void take(Emitted<Object> event) {
        position = event.position();
        if (!isIgnored(event.event()) && !attempts.wasRefused(event)) {
            // As for a follower, a handler for the event's own class takes precedence.
            boolean hasOwnHandler = subscriber.type().handlers().numberOf(event.event()) >= 0;
            offer(new EventInput(this, emitter, position, hasOwnHandler ? event.event() : event));
        }
    }

    private boolean isIgnored(Object event) {
        for (var each : ignored) {
            if (each.isInstance(event)) {
                return true;
            }
        }
        return false;
    }

    private void offer(EventInput input) {
        current = input;
        var failure = attempts.failureOf(input);
        long pause = attempts.commits().pauseNanos(this::nanoTime);
        if (failure != null) {
            subscriber.stuckEvents().waiting(this, input, failure);
            pause = Math.max(pause, failure.retryNanos() - nanoTime());
        } else if (pause == 0) {
            cell().enqueue(input);
            return;
        }
        retry = cell().environment().scheduler().schedule(pause, () -> cell().enqueue(input));
        if (isCanceled) {
            close(); // another thread may have missed what was just added
        }
    }

    void attempted(EventInput input, EventInput.Outcome outcome) {
        switch (outcome) {
            case SKIPPED, STASHED -> {}
            case HANDLED -> {
                attempts.handled(input);
                advance(input);
            }
            case REFUSED -> {
                if (subscriber.isRunning()) {
                    attempts.forgetFailure(input);
                    advance(input);
                } else if (!input.isEnd()) {
                    attempts.refusedAndReplaced(input);
                } else {
                    backOff(input);
                }
            }
            case FAILED -> backOff(input);
        }
    }

    private void advance(EventInput handled) {
        subscriber.stuckEvents().remove(this);
        if (handled.isEnd()) {
            anchor.cancel();
        } else {
            current = null;
            fetch();
        }
    }

    private void backOff(EventInput input) {
        var policy = RetryPolicy.EXTERNAL.with(RetryPolicy.settingsOf(input.message(), subscriber.type()));
        attempts.failed(input, nanoTime(), count -> policy.backoffNanos(count, subscriber.random()));
        if (!isCanceled) {
            offer(input);
        }
    }

    private long nanoTime() {
        return cell().environment().clock().nanoTime();
    }
}
