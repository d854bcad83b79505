/** Measures the cost of a node as its cluster grows. Start at {@link dev.casty.benchmarks.nodes.ClusterSizes}. */
package dev.casty.benchmarks.nodes;
