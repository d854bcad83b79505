package dev.casty.runtime.actor.timer;

import dev.casty.inspect.ActorReport;
import dev.casty.runtime.actor.send.ReceivingCell;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.spi.GeneratedRef;
import dev.casty.telemetry.MessageInfo;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A one-shot or fixed-rate timer that sends a message to its actor. At most one tick is in the mailbox at a time. */
public final class Timer extends ScheduledMessage {
    /** Null unless a start hook has set this timer. */
    final @Nullable Origin origin;

    private final Timers owner;
    private final @Nullable ObservedMessage observed;
    /** Zero for a one-shot timer. */
    private final long intervalNanos;

    private volatile boolean isEnqueued;
    private long dueNanos;

    /** The arguments with which a start hook has set a timer. */
    record Origin(Object message, long delayNanos, long intervalNanos) {}

    /** The message of a timer that never fires. It gives a subscription the lifetime of a timer. */
    public record Anchor(GeneratedRef emitter, Runnable onCancel) {}

    Timer(Timers owner, ReceivingCell receiver, Object message, long intervalNanos, @Nullable Origin origin) {
        super(receiver, message);
        this.origin = origin;
        this.owner = owner;
        this.intervalNanos = intervalNanos;
        observed = message instanceof Anchor ? null : receiver.observe(MessageInfo.Kind.TIMER, message);
    }

    void start(long delayNanos) {
        dueNanos = now() + delayNanos;
        schedule(delayNanos);
    }

    @Override
    void fire() {
        if (!isEnqueued) {
            isEnqueued = true;
            if (observed != null) {
                observed.markEnqueued();
            }
            enqueue();
        }
        if (intervalNanos > 0) {
            // Keeps the rate fixed, and skips missed ticks.
            long now = now();
            dueNanos += ((now - dueNanos) / intervalNanos + 1) * intervalNanos;
            schedule(dueNanos - now);
        }
    }

    /** Called when the actor takes the timer from its mailbox. Returns whether the message must be handled. */
    public boolean consume() {
        isEnqueued = false;
        if (isCancelled()) {
            return false;
        }
        if (intervalNanos == 0) {
            owner.remove(this);
        }
        return true;
    }

    /** Returns the message to handle after {@link #consume}. */
    public TimerMessage firing() {
        return new TimerMessage(this, observed);
    }

    long nanosLeft() {
        return Math.max(0, dueNanos - now());
    }

    /** Describes the timer for inspection. The due time may be one tick out of date. */
    ActorReport.Timer report() {
        if (message() instanceof Anchor anchor) {
            return new ActorReport.Timer(
                    "subscription to " + anchor.emitter().path(), Duration.ofNanos(Long.MAX_VALUE), null);
        }
        return new ActorReport.Timer(
                Descriptions.name(message()),
                Duration.ofNanos(dueNanos - now()),
                intervalNanos > 0 ? Duration.ofNanos(intervalNanos) : null);
    }

    /** Whether the timer has neither ended nor been canceled. */
    public boolean isPending() {
        return owner.isPending(this);
    }

    @Override
    public void cancel() {
        super.cancel();
        owner.remove(this);
        if (message() instanceof Anchor anchor) {
            anchor.onCancel().run();
        }
    }
}
