/** Counts the journal entries that deliveries, calls and sagas cost. */
@NullMarked
package dev.casty.tests.bookkeeping;

import org.jspecify.annotations.NullMarked;
