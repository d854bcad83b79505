/**
 * Wrappers for the collections in a durable actor's state that log their own edits, so that changing one element writes
 * only that element to the journal. Nothing here depends on the journal.
 */
@NullMarked
package dev.casty.runtime.durable.tracked;

import org.jspecify.annotations.NullMarked;
