/** Runs the steps of a {@code @Saga} with deliveries, calls and reminders, as the handlers of a durable actor. */
@NullMarked
package dev.casty.runtime.durable.effects.saga;

import org.jspecify.annotations.NullMarked;
