/** Measures a bulk migration of stored states, and the latency of requests meanwhile. */
@NullMarked
package dev.casty.benchmarks.migration;

import org.jspecify.annotations.NullMarked;
