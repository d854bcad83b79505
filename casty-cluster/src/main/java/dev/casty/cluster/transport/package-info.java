/**
 * The abstraction through which a node reaches the network: best-effort frames and an event loop. The {@code netty}
 * subpackage implements it over TCP, and simulations supply their own implementation.
 */
@NullMarked
package dev.casty.cluster.transport;

import org.jspecify.annotations.NullMarked;
