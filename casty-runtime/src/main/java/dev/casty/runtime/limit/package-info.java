/** Enforces {@code @Limit} on one node, by queuing the deliveries that wait for a permit. */
@NullMarked
package dev.casty.runtime.limit;

import org.jspecify.annotations.NullMarked;
