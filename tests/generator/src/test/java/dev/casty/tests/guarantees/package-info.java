/** Checks the delivery guarantees with generated programs. {@link dev.casty.tests.guarantees.Checker} generates a program from a seed, runs it in the simulation, and has an independent oracle judge the trace. */
@NullMarked
package dev.casty.tests.guarantees;

import org.jspecify.annotations.NullMarked;
