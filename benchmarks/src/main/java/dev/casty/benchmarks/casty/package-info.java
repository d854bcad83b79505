/** The workloads implemented with ordinary {@code @Actor} classes on a system with default settings. */
package dev.casty.benchmarks.casty;
