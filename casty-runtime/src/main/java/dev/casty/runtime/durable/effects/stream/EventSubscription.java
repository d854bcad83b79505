package dev.casty.runtime.durable.effects.stream;

import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.stream.Emitted;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Signals the events of a feed to one subscriber, by the rules of Reactive Streams 1.0.4. Each subscriber has its own
 * task, so one that blocks delays neither the actor nor other readers. Thread-safe.
 */
final class EventSubscription implements Flow.Subscription, Runnable {
    private final EventDecoder decoder;
    private final FeedContext context;
    private final AtomicLong demand = new AtomicLong();

    /** The wake-ups since signaling began. The thread that raises it from 0 signals (§1.3), at first {@link #start}. */
    private final AtomicInteger wakeUps = new AtomicInteger(1);

    /** Null once the subscription has ended (§3.13). */
    private volatile Flow.@Nullable Subscriber<? super Emitted<Object>> subscriber;

    private volatile EventFeed.@Nullable Reader reader;
    private volatile @Nullable IllegalArgumentException invalidRequest;

    EventSubscription(Flow.Subscriber<? super Emitted<Object>> subscriber, EventDecoder decoder, FeedContext context) {
        this.subscriber = subscriber;
        this.decoder = decoder;
        this.context = context;
    }

    void start(EventFeed.Reader joined) {
        reader = joined;
        var target = subscriber;
        if (target != null) {
            guarded(() -> target.onSubscribe(this));
        }
        // The threads of a closed system may be gone, so its error is signaled here.
        if (subscriber != null && joined.isFailed()) {
            drain();
        } else {
            context.execute(this::drain);
        }
    }

    @Override
    public void request(long count) {
        if (count <= 0) {
            invalidRequest =
                    new IllegalArgumentException("the requested count must be positive (§3.9), but was " + count);
        } else {
            demand.accumulateAndGet(count, (before, more) -> before + more < 0 ? Long.MAX_VALUE : before + more);
        }
        run();
    }

    @Override
    public void cancel() {
        var joined = reader;
        subscriber = null;
        reader = null;
        if (joined != null) {
            joined.leave();
        }
    }

    /** Schedules the signals that are now possible. */
    @Override
    public void run() {
        if (subscriber != null && wakeUps.getAndIncrement() == 0) {
            context.execute(this::drain);
        }
    }

    private void drain() {
        for (int seen = wakeUps.get(); seen != 0; seen = wakeUps.addAndGet(-seen)) {
            guarded(this::signalAll);
        }
    }

    private void signalAll() {
        while (signalNext()) {
            demand.updateAndGet(left -> left == Long.MAX_VALUE ? left : left - 1);
        }
    }

    /** Returns whether an event was signaled. */
    private boolean signalNext() {
        var target = subscriber;
        var joined = reader;
        if (target == null || joined == null) {
            return false;
        }
        var invalid = invalidRequest;
        boolean hasDemand = demand.get() > 0;
        switch (invalid == null ? joined.next(hasDemand) : new Step.Failed(invalid)) {
            case Step.Next next -> {
                return hasDemand && signal(next, target);
            }
            case Step.Failed(var cause) -> fail(target, cause);
            case Step.Complete() -> {
                cancel();
                target.onComplete();
            }
            case Step.Missing _ -> {}
        }
        return false;
    }

    private boolean signal(Step.Next next, Flow.Subscriber<? super Emitted<Object>> target) {
        Emitted<Object> event;
        try {
            event = decoder.decode(next.position(), next.event());
        } catch (RuntimeException e) { // from a codec, or from the constructor of the event
            fail(target, e);
            return false;
        }
        target.onNext(event);
        return true;
    }

    private void fail(Flow.Subscriber<?> target, Throwable cause) {
        cancel();
        target.onError(cause);
    }

    /** A subscriber that throws counts as canceled, and the exception is logged (§2.13). */
    private void guarded(Runnable signals) {
        try {
            signals.run();
        } catch (RuntimeException | Error e) {
            cancel();
            context.events()
                    .warn(
                            decoder.type().actorClass(),
                            "A subscriber to the events of " + decoder.path() + " threw an exception, so its"
                                    + " subscription is canceled: " + Descriptions.describe(e)
                                    + ". Fix it and subscribe again");
            if (e instanceof VirtualMachineError error) {
                throw error;
            }
        }
    }
}
