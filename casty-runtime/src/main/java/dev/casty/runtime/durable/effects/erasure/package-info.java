/** Removes the old and the sensitive values from everything that is stored for an actor, apart from its fields. */
@NullMarked
package dev.casty.runtime.durable.effects.erasure;

import org.jspecify.annotations.NullMarked;
