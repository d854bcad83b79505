/**
 * Activates sharded actors that receive no message. These are singletons, and actors whose reminders or deliveries
 * are due.
 */
@NullMarked
package dev.casty.cluster.wakeup;

import org.jspecify.annotations.NullMarked;
