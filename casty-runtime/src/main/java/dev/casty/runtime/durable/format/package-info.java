/**
 * The encoding of a durable actor's state changes as journal entries. The keys and markers defined here are part of the
 * stored format and must not change.
 */
@NullMarked
package dev.casty.runtime.durable.format;

import org.jspecify.annotations.NullMarked;
