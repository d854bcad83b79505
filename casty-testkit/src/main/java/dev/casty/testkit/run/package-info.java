/** The state of one simulation run, and the detection of a run that has stalled in real time. */
@NullMarked
package dev.casty.testkit.run;

import org.jspecify.annotations.NullMarked;
