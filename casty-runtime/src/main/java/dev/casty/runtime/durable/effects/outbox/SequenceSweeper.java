package dev.casty.runtime.durable.effects.outbox;

import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.context.ActivationTimer;
import dev.casty.runtime.durable.parts.DeliverySequence;
import dev.casty.runtime.durable.parts.Outbox;
import java.util.ArrayList;
import java.util.concurrent.TimeUnit;

/**
 * Decides when a sender's finished sequences go to the {@link SequenceCloser}: as soon as a channel that was used once
 * is drained, and otherwise in a periodic sweep. Confined to the actor's thread.
 */
final class SequenceSweeper {
    /** How often idle sequences are closed, and the lease is renewed. */
    private static final long SWEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(Outbox.LEASE_MILLIS);

    /** Idle sequences are closed before the next sweep once their last deliveries add up to this size. */
    private static final long MAX_RETAINED_BYTES = 8 << 20;

    private final Activation activation;
    private final Destinations destinations;
    private final SequenceCloser closer;
    private final DeliveryRetries retries;
    private final ActivationTimer timer;
    private long retainedBytes;

    SequenceSweeper(Activation activation, Destinations destinations, SequenceCloser closer, DeliveryRetries retries) {
        this.activation = activation;
        this.destinations = destinations;
        this.closer = closer;
        this.retries = retries;
        timer = ActivationTimer.approximate(activation, this::sweep);
    }

    /** Ensures that another sweep follows. */
    void schedule() {
        if (!timer.isSet()) {
            timer.setWithin(SWEEP_NANOS);
        }
    }

    /**
     * Closes a sequence as early as that is free, unless more deliveries are likely to follow. No attempt is in transit,
     * so none can arrive after a delivery of the next sequence.
     */
    void drained(Destination destination, DeliverySequence sequence) {
        if (destinations.isOwn(destination) && !destination.mayHaveCopies(activation)) {
            detach(destination, sequence);
            closer.closeOwn(sequence);
        } else if (!activation.isRelay() && (!destination.isSteady() || activation.isSaga())) {
            long uses = destination.uses;
            activation.bookkeeping.runWhenDurable(() -> {
                if (destination.uses == uses && destination.current == sequence && sequence.isDone()) {
                    detach(destination, sequence);
                    closer.prepare(sequence, destination, false).run();
                    destinations.retireIfUnused(destination);
                }
            });
        }
    }

    private static void detach(Destination destination, DeliverySequence sequence) {
        destination.current = null;
        destination.sequences.remove(sequence);
    }

    /** Counts the last delivery of an empty channel, which stays in memory until its sequence is closed. */
    void retain(Destination idle, int bytes) {
        retainedBytes += bytes - idle.retainedBytes;
        idle.retainedBytes = bytes;
        if (retainedBytes > MAX_RETAINED_BYTES) {
            retainedBytes = 0;
            activation.runBetweenMessages(this::closeNow);
        }
    }

    /** Closes idle sequences, and notices unanswered attempts. */
    private void sweep() {
        destinations.all().forEach(retries::checkUnanswered);
        closer.forgetLastUnlessBusy();
        closeIdle(SWEEP_NANOS, activation.isRelay());
    }

    boolean canClose() {
        return destinations.all().stream().anyMatch(Destination::canClose);
    }

    /** Closes all sequences without pending deliveries, with the next entry of each side. */
    void closeLazily() {
        closeIdle(0, false);
    }

    /** Closes all sequences without pending deliveries, without waiting for the next entry of either side. */
    void closeNow() {
        closer.forgetLast();
        closeIdle(0, true);
        closer.hurry();
    }

    private void closeIdle(long idleNanos, boolean isUrgent) {
        retainedBytes = 0;
        long now = activation.nanoTime();
        var closings = new ArrayList<Runnable>();
        for (var destination : destinations.all()) {
            if (destination.isIdle(now, idleNanos)) {
                destination.current = null;
            }
            destination.sequences.removeIf(each -> {
                boolean isFinished = !each.isOpen()
                        || (each != destination.current && each.pending().isEmpty());
                if (isFinished && each.isOpen() && each.isDone()) {
                    closings.add(closer.prepare(each, destination, isUrgent));
                }
                return isFinished;
            });
        }
        destinations.removeIdle(now, idleNanos);
        var outbox = activation.parts.outbox();
        if (outbox.pending() == 0) {
            outbox.renewLease(activation.wallMillis());
        }
        if (!closings.isEmpty()) {
            activation.bookkeeping.runWhenDurable(() -> closings.forEach(Runnable::run));
        }
        if (isUrgent) {
            activation.bookkeeping.flush();
        } else if (outbox.hasUnwritten()) {
            activation.bookkeeping.writeLater();
        }
        if (!destinations.isEmpty()) {
            schedule();
        }
    }
}
