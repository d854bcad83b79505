/**
 * Passes another actor's events to a subscriber, one at a time. An {@code ActorSubscription} reads them from an
 * {@code EventCursor} on the subscriber's thread, and a timer that never fires gives it its lifetime.
 */
@NullMarked
package dev.casty.runtime.actor.subscription;

import org.jspecify.annotations.NullMarked;
