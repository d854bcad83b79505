/** The clock and scheduler abstractions. Production uses real time, and a simulation substitutes virtual time. */
@NullMarked
package dev.casty.runtime.time;

import org.jspecify.annotations.NullMarked;
