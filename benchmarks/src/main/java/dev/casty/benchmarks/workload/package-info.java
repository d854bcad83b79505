/** Defines the workloads, their sizes and their expected results. Each peer implements them in its own package. */
package dev.casty.benchmarks.workload;
