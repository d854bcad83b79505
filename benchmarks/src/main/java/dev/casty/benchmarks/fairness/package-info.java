/**
 * Measures how long woken handlers, timers, application virtual threads and other actors wait while actors keep every
 * worker busy. Start at {@link dev.casty.benchmarks.fairness.FairnessForks}.
 */
package dev.casty.benchmarks.fairness;
