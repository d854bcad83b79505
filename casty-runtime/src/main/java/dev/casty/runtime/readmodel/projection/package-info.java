/**
 * Runs projections and the retention of the event log. There is no leader: every process polls, and the lock on a
 * partition's position lets one transaction at a time advance it.
 */
@NullMarked
package dev.casty.runtime.readmodel.projection;

import org.jspecify.annotations.NullMarked;
