/** Rules for the actor class itself: its modifiers, constructors, behaviors, hooks, supervision and generated names. */
@NullMarked
package dev.casty.processor.validate.actor;

import org.jspecify.annotations.NullMarked;
