package dev.casty.telemetry;

import java.time.Duration;

/**
 * A batch of entries that a journal has made durable.
 *
 * @param bytes the size of the batch in bytes
 * @param time the latency of the write, including the sync
 * @since 0.1.0
 */
public record JournalWrite(long bytes, Duration time) {}
