/**
 * Checks that a saga ends with all of its effects or with none. The checker writes and compiles saga classes, runs them
 * through faults in the simulation, and judges them by the balances and bookings that they leave behind.
 */
@NullMarked
package dev.casty.tests.workflows;

import org.jspecify.annotations.NullMarked;
