/** The interfaces between a cell and the durable half of its actor. Start with {@link dev.casty.runtime.actor.durability.Durability}. */
@NullMarked
package dev.casty.runtime.actor.durability;

import org.jspecify.annotations.NullMarked;
