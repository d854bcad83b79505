package dev.casty.runtime.readmodel.projection;

import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.effects.context.SystemEffects;
import dev.casty.runtime.storage.readmodel.Partitioning;
import dev.casty.spi.Projector;
import java.time.Duration;

/**
 * Decides whether the partitions of a projection run in parallel, or in one transaction. Batches hold their row locks until
 * they commit, so partitions that share rows deadlock even if single events never would. Thread-safe.
 */
final class Parallelism {
    private static final Duration SERIAL_AFTER_DEADLOCK = Duration.ofMinutes(10);

    private final Projector projection;
    private final SystemEffects effects;
    private long serialUntilNanos;

    Parallelism(Projector projection, SystemEffects effects) {
        this.projection = projection;
        this.effects = effects;
        serialUntilNanos = effects.clock().nanoTime();
    }

    int workers() {
        return Partitioning.isSerial(projection) ? 1 : projection.partitions();
    }

    synchronized boolean isSerial() {
        return workers() == 1 || effects.clock().nanoTime() - serialUntilNanos < 0;
    }

    synchronized void deadlocked(Throwable cause) {
        if (!isSerial()) {
            serialUntilNanos = effects.clock().nanoTime() + SERIAL_AFTER_DEADLOCK.toNanos();
            effects.events()
                    .warn(
                            projection.projectionClass(),
                            "The projection " + projection.name() + " had a deadlock, so it runs as one partition for "
                                    + SERIAL_AFTER_DEADLOCK.toMinutes() + " minutes. Choose a partitionBy key with"
                                    + " which its partitions share no rows, or use one partition. Cause: "
                                    + Descriptions.withRootCause(cause));
        }
    }
}
