/**
 * The clock and scheduler abstractions, and the pacing of repeated work. Production uses real time, and a simulation
 * substitutes virtual time.
 */
@NullMarked
package dev.casty.runtime.time;

import org.jspecify.annotations.NullMarked;
