/** Measures successful requests under an open load beyond the capacity. Start at {@link dev.casty.benchmarks.overload.OverloadBenchmark}. */
package dev.casty.benchmarks.overload;
