/**
 * Deterministic scheduling in virtual time. {@link dev.casty.testkit.scheduler.SimulationScheduler} runs one thread at
 * a time, and uses the seed to choose the next step.
 */
@NullMarked
package dev.casty.testkit.scheduler;

import org.jspecify.annotations.NullMarked;
