/**
 * The durable state that an actor has in addition to its fields: reminders, the outbox, deduplication marks, stashed
 * deliveries and tombstones. These classes only store it; {@code dev.casty.runtime.durable.effects} acts on it.
 */
@NullMarked
package dev.casty.runtime.durable.parts;

import org.jspecify.annotations.NullMarked;
