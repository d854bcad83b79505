/**
 * Lists and repairs the effects in one actor's state. It works on the state's parts alone, so the same code serves a
 * running actor, a passivated one, and one whose class has been removed.
 */
@NullMarked
package dev.casty.runtime.durable.effects.repair;

import org.jspecify.annotations.NullMarked;
