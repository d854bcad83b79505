package dev.casty.runtime.readmodel.projection;

import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.effects.context.SystemEffects;
import dev.casty.runtime.storage.readmodel.Partitioning;
import dev.casty.spi.Projector;
import java.time.Duration;
import org.slf4j.LoggerFactory;

/**
 * Decides whether the partitions of a projection run in parallel, or in one transaction. Batches hold their row locks until
 * they commit, so partitions that share rows deadlock or fail to serialize. Thread-safe.
 */
final class Parallelism {
    private static final Duration SERIAL_PERIOD = Duration.ofMinutes(10);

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

    /** Returns false if the partitions already share a transaction. */
    private synchronized boolean becomeSerial() {
        if (isSerial()) {
            return false;
        }
        serialUntilNanos = effects.clock().nanoTime() + SERIAL_PERIOD.toNanos();
        return true;
    }

    /** Handles a serialization failure. It is no warning, because correct handlers that share a counter cause it too. */
    void conflicted(Throwable cause) {
        if (becomeSerial()) {
            LoggerFactory.getLogger(projection.projectionClass())
                    .info(
                            "The partitions of the projection {} may share rows, so it runs as one partition for {}"
                                    + " minutes. Cause: {}",
                            projection.name(),
                            SERIAL_PERIOD.toMinutes(),
                            Descriptions.withRootCause(cause));
        }
    }

    void deadlocked(Throwable cause) {
        if (becomeSerial()) {
            effects.events()
                    .warn(
                            projection.projectionClass(),
                            "The projection " + projection.name() + " had a deadlock, so it runs as one partition for "
                                    + SERIAL_PERIOD.toMinutes() + " minutes. Choose a partitionBy key with"
                                    + " which its partitions share no rows, or use one partition. Cause: "
                                    + Descriptions.withRootCause(cause));
        }
    }
}
