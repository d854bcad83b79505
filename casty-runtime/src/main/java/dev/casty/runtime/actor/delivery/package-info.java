/**
 * What deliveries, calls and {@code once} requests carry in addition to their message. The runtime creates these
 * values, and the cluster sends them to other nodes.
 */
@NullMarked
package dev.casty.runtime.actor.delivery;

import org.jspecify.annotations.NullMarked;
