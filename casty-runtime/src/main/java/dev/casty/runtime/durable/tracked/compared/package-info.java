/**
 * Derives the edits of a collection by comparing its elements with those of the last commit. This is the fallback for
 * collections that can't log their own edits, for those that other code may reach, and for mutable elements.
 */
@NullMarked
package dev.casty.runtime.durable.tracked.compared;

import org.jspecify.annotations.NullMarked;
