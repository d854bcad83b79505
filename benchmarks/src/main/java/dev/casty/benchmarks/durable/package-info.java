/**
 * Measures the time and disk space needed to write and recover durable state, compared with a raw file and RocksDB.
 * Start at {@link dev.casty.benchmarks.durable.DurableForks}.
 */
package dev.casty.benchmarks.durable;
