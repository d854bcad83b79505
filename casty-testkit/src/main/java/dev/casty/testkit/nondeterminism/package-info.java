/** Detects calls in actor classes that escape the simulation: real time, other threads, I/O and unseeded randomness. */
@NullMarked
package dev.casty.testkit.nondeterminism;

import org.jspecify.annotations.NullMarked;
