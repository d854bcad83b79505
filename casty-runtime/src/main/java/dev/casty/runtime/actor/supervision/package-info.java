/**
 * Supervision decisions, computed from the policy, the restart history and the time. This package uses no threads or
 * clocks, and has no side effects.
 */
@NullMarked
package dev.casty.runtime.actor.supervision;

import org.jspecify.annotations.NullMarked;
