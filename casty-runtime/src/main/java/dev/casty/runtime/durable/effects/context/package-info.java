/**
 * The shared context of the components of a durable actor's effects: the actor as an {@code EffectHost}, the timers,
 * stash and failure tracking of one activation, and the system-wide state that outlives it.
 */
@NullMarked
package dev.casty.runtime.durable.effects.context;

import org.jspecify.annotations.NullMarked;
