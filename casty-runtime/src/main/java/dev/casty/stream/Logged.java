package dev.casty.stream;

import java.time.Instant;

/**
 * An event from the {@linkplain dev.casty.annotation.EventLog event log}.
 *
 * @param emitter the name of the actor that emitted the event, such as {@code account-ada}. Unlike its path, it is the
 *     same with and without a cluster
 * @param key the emitter's key as text, such as {@code ada}, with commas between several parts; its name if it has no
 *     key
 * @param position the event's position among those of its emitter
 * @param time when the event was emitted, by the clock of the emitter's system and to the millisecond
 * @param event the event
 * @param <E> the event's type
 * @since 0.1.0
 */
public record Logged<E>(String emitter, String key, EventPosition position, Instant time, E event) {}
