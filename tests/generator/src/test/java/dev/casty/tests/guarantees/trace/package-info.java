/** The observations of one run. They are all that the execution passes to the oracle. */
@NullMarked
package dev.casty.tests.guarantees.trace;

import org.jspecify.annotations.NullMarked;
