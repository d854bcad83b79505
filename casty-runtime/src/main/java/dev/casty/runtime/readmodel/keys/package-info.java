/** Finds and lists the keyed actors that have a state, by reading the journal instead of activating them. */
@NullMarked
package dev.casty.runtime.readmodel.keys;

import org.jspecify.annotations.NullMarked;
