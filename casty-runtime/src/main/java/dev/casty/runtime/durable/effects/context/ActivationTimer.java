package dev.casty.runtime.durable.effects.context;

import dev.casty.Cancellable;
import org.jspecify.annotations.Nullable;

/** A timer that runs its task in the actor's turn, and is canceled when the activation ends. */
public final class ActivationTimer {
    private final Activation activation;
    private final Runnable task;
    private final boolean isExact;
    private @Nullable Cancellable scheduled;
    private long dueNanos;
    private int generation;

    public ActivationTimer(Activation activation, Runnable task) {
        this(activation, task, true);
    }

    private ActivationTimer(Activation activation, Runnable task, boolean isExact) {
        this.activation = activation;
        this.task = task;
        this.isExact = isExact;
    }

    /** Returns a cheaper timer for housekeeping, which may run a few milliseconds late. */
    public static ActivationTimer approximate(Activation activation, Runnable task) {
        return new ActivationTimer(activation, task, false);
    }

    /** Sets the timer, unless it is already set for an earlier time. */
    public void setWithin(long nanos) {
        long due = activation.nanoTime() + nanos;
        if (scheduled != null && dueNanos - due <= 0) {
            return;
        }
        cancel();
        if (!activation.add(this)) {
            return;
        }
        int current = generation;
        dueNanos = due;

        Runnable onDue = () -> activation.runBetweenMessages(() -> fire(current));
        var scheduler = activation.system.scheduler();
        scheduled = isExact ? scheduler.schedule(nanos, onDue) : scheduler.scheduleApproximately(nanos, onDue);
    }

    public boolean isSet() {
        return scheduled != null;
    }

    private void fire(int ofGeneration) {
        if (ofGeneration == generation) {
            cancel();
            task.run();
        }
    }

    public void cancel() {
        generation++;
        if (scheduled != null) {
            scheduled.cancel();
            scheduled = null;
            activation.remove(this);
        }
    }
}
