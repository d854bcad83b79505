/**
 * Measures the cost of a send as the numbers of actors, message types and stacked behaviors grow. Start at
 * {@link dev.casty.benchmarks.flat.FlatForks}.
 */
package dev.casty.benchmarks.flat;
