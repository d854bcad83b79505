/**
 * The sending side of deliveries and calls. {@code OutboxSender} sends a durable actor's outbox through one channel per
 * receiver, and retries until each delivery is confirmed. {@code CallSender} takes each call to exactly one result.
 */
@NullMarked
package dev.casty.runtime.durable.effects.outbox;

import org.jspecify.annotations.NullMarked;
