/** The scheduled handlers of generated programs, and the rules for the times that they record. */
@NullMarked
package dev.casty.tests.guarantees.schedules;

import org.jspecify.annotations.NullMarked;
