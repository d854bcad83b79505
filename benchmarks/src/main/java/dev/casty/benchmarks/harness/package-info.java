/**
 * Runs the benchmarks in forked JVMs and writes the results to {@code docs/performance.md}. Start at
 * {@link dev.casty.benchmarks.harness.Harness}.
 */
package dev.casty.benchmarks.harness;
