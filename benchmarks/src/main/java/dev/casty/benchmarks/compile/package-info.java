/** Measures how much the annotation processor adds to a project's compile time. */
package dev.casty.benchmarks.compile;
