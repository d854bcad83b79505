/** Measures the views and repairs for operators with many passivated actors and dead letters. */
@NullMarked
package dev.casty.benchmarks.repair;

import org.jspecify.annotations.NullMarked;
