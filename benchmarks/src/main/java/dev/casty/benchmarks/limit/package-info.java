/** The baseline: hand-written actors without names, supervision, timeouts or other features the workloads don't use. */
package dev.casty.benchmarks.limit;
