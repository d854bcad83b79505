/** Runs random transactions among other work and faults, and judges the history with an independent oracle. */
@NullMarked
package dev.casty.tests.transactions.checker;

import org.jspecify.annotations.NullMarked;
