/**
 * What the components of a durable actor's effects have in common: the actor as an
 * {@link dev.casty.runtime.effects.context.EffectHost}, the timers, stash and failure tracking of one activation, and
 * the system-wide state that outlives it.
 */
@NullMarked
package dev.casty.runtime.effects.context;

import org.jspecify.annotations.NullMarked;
