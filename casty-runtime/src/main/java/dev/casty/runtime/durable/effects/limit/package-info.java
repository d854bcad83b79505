/** Enforces {@code @Limit} on one node, by queuing or parking the deliveries that wait for a permit. */
@NullMarked
package dev.casty.runtime.durable.effects.limit;

import org.jspecify.annotations.NullMarked;
