/**
 * Finds out which elements of a collection can change in place. Recovery gives an element modifiable collections that
 * report their first modification, so that the element counts as immutable until then.
 */
@NullMarked
package dev.casty.runtime.durable.tracked.watched;

import org.jspecify.annotations.NullMarked;
