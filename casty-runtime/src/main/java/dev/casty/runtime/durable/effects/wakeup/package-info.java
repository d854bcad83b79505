/** Activates passivated actors whose reminders or deliveries are due, once the application allows it. */
@NullMarked
package dev.casty.runtime.durable.effects.wakeup;

import org.jspecify.annotations.NullMarked;
