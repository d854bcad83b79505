package dev.casty.runtime.actor.timer;

import dev.casty.runtime.actor.mailbox.Envelope;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.actor.turn.Input;
import org.jspecify.annotations.Nullable;

/**
 * One firing of a timer or a receive timeout, while it is handled or stashed. It refers to its timer, so that canceling
 * the timer also reaches the stash.
 */
public final class TimerMessage extends Envelope implements Input {
    private final ScheduledMessage timer;
    private final @Nullable ObservedMessage observed;
    private boolean outlivesTimer;

    TimerMessage(ScheduledMessage timer, @Nullable ObservedMessage observed) {
        this.timer = timer;
        this.observed = observed;
    }

    @Override
    public Object message() {
        return timer.message();
    }

    @Override
    public @Nullable ObservedMessage observed() {
        return observed;
    }

    /** A handler that cancels its own timer and then stashes the message means to handle that message later. */
    @Override
    public Object stash(Object element) {
        outlivesTimer = timer.isCancelled();
        return element;
    }

    @Override
    public boolean endsWithInstance() {
        return true;
    }

    @Override
    public boolean discardIfCanceled() {
        return !outlivesTimer && timer.isCancelled();
    }
}
