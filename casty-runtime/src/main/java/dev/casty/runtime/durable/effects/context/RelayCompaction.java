package dev.casty.runtime.durable.effects.context;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Removes finished deliveries from the journal entries of an actor that relays the messages of others. Erasing a
 * receiver doesn't reach those entries, and the next ordinary snapshot may be far away.
 */
final class RelayCompaction {
    private static final long MAX_IMMEDIATE_BYTES = 16 << 10;

    /** A larger state waits for longer, which limits its snapshots to about a megabyte per second. */
    private static final long NANOS_PER_BYTE = 1_000;

    private static final long MIN_DELAY_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Activation activation;
    private final ActivationTimer timer;

    RelayCompaction(Activation activation) {
        this.activation = activation;
        timer = new ActivationTimer(activation, this::compact);
    }

    /** Called before each commit of bookkeeping, which every finished delivery eventually causes. */
    void beforeCommit() {
        var persistence = activation.persistence;
        if (persistence.storedBytes() <= MAX_IMMEDIATE_BYTES) {
            activation.turn.intents().snapshotAtEnd();
        } else {
            timer.setWithin(MIN_DELAY_NANOS + NANOS_PER_BYTE * persistence.storedBytes());
        }
    }

    private void compact() {
        activation.turn.intents().snapshotAtEnd();
        activation.host.commit(List.of());
    }
}
