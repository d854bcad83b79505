/**
 * The baseline: minimal hand-written actors without names, supervision, timeouts or any other feature that a workload
 * doesn't need.
 */
package dev.casty.benchmarks.limit;
