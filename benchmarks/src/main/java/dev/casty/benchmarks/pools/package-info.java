/** Compares pools of workers. Start at {@link dev.casty.benchmarks.pools.PoolBenchmark}. */
package dev.casty.benchmarks.pools;
