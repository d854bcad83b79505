/** Publishes system events, such as dead letters and failures, to the log and to subscribers. */
@NullMarked
package dev.casty.runtime.actor.event;

import org.jspecify.annotations.NullMarked;
