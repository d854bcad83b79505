/**
 * An actor's timers and receive timeouts, which put a message into its mailbox after a delay. Unlike reminders, they
 * are not persisted and end with the actor's instance.
 */
@NullMarked
package dev.casty.runtime.actor.timer;

import org.jspecify.annotations.NullMarked;
