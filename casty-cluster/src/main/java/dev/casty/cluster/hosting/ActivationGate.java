package dev.casty.cluster.hosting;

import dev.casty.cluster.hosting.ActivationRequest.Outcome;
import dev.casty.cluster.routing.NamedTarget;
import dev.casty.cluster.transport.Loop;
import dev.casty.runtime.time.LoadWindow;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Keeps a flood of asks to passivated actors out of the journal's queue. While the {@link LoadWindow} is full, activations wait here. Their
 * late asks are then shed, and an activation for which nothing is left is canceled without a read. Confined to the event loop.
 *
 * <p>Only an activation whose messages may all be shed takes part, so the queue is no longer than their timeouts allow.
 */
final class ActivationGate {
    private final Loop loop;
    private final Consumer<NamedTarget> onCanceled;
    private final LoadWindow window = new LoadWindow();
    private final Queue<Activation> waiting = new ArrayDeque<>();

    private int loads;
    private boolean isAdmitting;
    private boolean isStallCheckDue;

    /** {@code start} begins the activation, and passes the outcome to its argument. */
    private record Activation(
            NamedTarget target, Duration timeout, Consumer<Consumer<Outcome>> start, Consumer<Outcome> callback) {}

    ActivationGate(Loop loop, Consumer<NamedTarget> onCanceled) {
        this.loop = loop;
        this.onCanceled = onCanceled;
    }

    /** Starts an activation, now or when the window has room. The callback doesn't run if the activation is canceled. */
    void submit(NamedTarget target, Consumer<Consumer<Outcome>> start, Consumer<Outcome> callback) {
        var timeout = target.timeoutIfSheddable();
        if (timeout == null) {
            start.accept(callback);
            return;
        }
        var activation = new Activation(target, timeout, start, callback);
        window.requested(loads, loop.nanoTime());
        if (waiting.isEmpty() && !window.isFull(loads)) {
            start(activation);
        } else {
            waiting.add(activation);
            scheduleStallCheck();
        }
    }

    private void start(Activation activation) {
        long startNanos = loop.nanoTime();
        loads++;
        activation.start.accept(outcome -> {
            long now = loop.nanoTime();
            if (outcome instanceof Outcome.Running) {
                window.completed(now - startNanos, TimeUnit.NANOSECONDS.convert(activation.timeout), loads, now);
            }
            loads--;
            if (loads == 0 && waiting.isEmpty()) {
                window.reset();
            }
            activation.callback.accept(outcome);
            admit();
        });
    }

    private void admit() {
        if (isAdmitting) {
            return; // an activation has completed at once, and the loop below goes on
        }
        isAdmitting = true;
        try {
            while (!waiting.isEmpty() && !window.isFull(loads)) {
                var next = waiting.remove();
                if (next.target.shedAndCancelLookup(window.requiredNanos())) {
                    onCanceled.accept(next.target);
                } else {
                    start(next);
                }
            }
        } finally {
            isAdmitting = false;
        }
    }

    /** The loads in flight may belong to one shard without a quorum, which must not hold up the others. */
    private void scheduleStallCheck() {
        if (isStallCheckDue || waiting.isEmpty()) {
            return;
        }
        isStallCheckDue = true;
        loop.schedule(LoadWindow.STALL_NANOS, () -> {
            isStallCheckDue = false;
            if (window.isStalled(loop.nanoTime())) {
                window.reset();
                admit();
            }
            scheduleStallCheck();
        });
    }
}
