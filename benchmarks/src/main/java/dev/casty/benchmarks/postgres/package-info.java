/**
 * Measures durable actors on PostgreSQL: their throughput against hand-written SQL and Pekko Persistence, the cost of a
 * commit, and the size of the tables.
 */
@NullMarked
package dev.casty.benchmarks.postgres;

import org.jspecify.annotations.NullMarked;
