package dev.casty.runtime.durable.effects.context;

import dev.casty.Cancellable;
import org.jspecify.annotations.Nullable;

/** A timer that runs its task in the actor's turn, and is canceled when the activation ends. */
public final class ActivationTimer {
    private final EffectContext activation;
    private final Runnable task;
    private @Nullable Cancellable scheduled;
    private long dueNanos;
    private int generation;

    public ActivationTimer(EffectContext activation, Runnable task) {
        this.activation = activation;
        this.task = task;
    }

    /** Sets the timer, unless it is already set for an earlier time. */
    public void setWithin(long nanos) {
        long due = activation.nanoTime() + nanos;
        if (scheduled != null && dueNanos - due <= 0 || !activation.isCurrent()) {
            return;
        }
        cancel();
        int current = generation;
        dueNanos = due;
        activation.timers().add(this);
        scheduled = activation.system.scheduler().schedule(nanos, () -> activation.runInTurn(() -> fire(current)));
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
            activation.timers().remove(this);
        }
    }
}
