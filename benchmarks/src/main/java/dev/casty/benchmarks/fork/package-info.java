/** Runs measurements in forked JVMs and aggregates their results. */
package dev.casty.benchmarks.fork;
