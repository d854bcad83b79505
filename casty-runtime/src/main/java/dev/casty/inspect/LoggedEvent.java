package dev.casty.inspect;

import java.time.Instant;

/**
 * An entry of the event log, without its contents.
 *
 * @param id orders the log
 * @param position the event's position in its emitter's stream
 * @param type its class name
 * @since 0.1.0
 */
public record LoggedEvent(long id, String position, String type, Instant time) {}
