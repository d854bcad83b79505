/**
 * Runs the pools of a system. An {@code ActorPool} queues each message in its unchanged envelope, and hands it to an
 * ordinary unnamed actor, so asks, deadlock detection and the rule for retried handlers work as for any receiver.
 */
@NullMarked
package dev.casty.runtime.cell.pool;

import org.jspecify.annotations.NullMarked;
