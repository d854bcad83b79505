/**
 * Measures asks of replicated actors while nodes fail, join and leave, and the network cost of a change. Start at
 * {@link dev.casty.benchmarks.replicas.Replicas}.
 */
package dev.casty.benchmarks.replicas;
