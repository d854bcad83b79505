/**
 * The retry policy of deliveries, replies and reminders, as functions of the settings, the failures so far and the
 * time. Nothing here uses a thread or a clock.
 */
@NullMarked
package dev.casty.runtime.actor.retry;

import org.jspecify.annotations.NullMarked;
