/** Enforces {@code @Limit}: a durable actor for each limit grants permits, and each node queues the deliveries that wait for one. */
@NullMarked
package dev.casty.runtime.limit;

import org.jspecify.annotations.NullMarked;
