/**
 * An ordered map that keeps most of its values as bytes in one array. It holds an actor's request ids, of which there may be
 * a hundred thousand. Nothing here is a stored format.
 */
@NullMarked
package dev.casty.runtime.durable.packed;

import org.jspecify.annotations.NullMarked;
