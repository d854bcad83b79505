/**
 * The sending side of deliveries and calls. {@link dev.casty.runtime.effects.outbox.OutboxSender} sends a durable
 * actor's outbox through one channel per receiver, and retries until each delivery is confirmed.
 * {@link dev.casty.runtime.effects.outbox.CallSender} takes each call to exactly one result.
 */
@NullMarked
package dev.casty.runtime.effects.outbox;

import org.jspecify.annotations.NullMarked;
