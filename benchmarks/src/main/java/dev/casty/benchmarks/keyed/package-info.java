/** Measures the CPU time of a key-value store with an actor per key. Start at {@link dev.casty.benchmarks.keyed.KeyValueBenchmark}. */
package dev.casty.benchmarks.keyed;
