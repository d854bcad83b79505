/** Measures how the times to leave, join and fail over grow with the number of active actors. */
package dev.casty.benchmarks.scaling;
