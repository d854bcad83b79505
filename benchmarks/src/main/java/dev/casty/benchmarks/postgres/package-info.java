/**
 * Measures durable actors on PostgreSQL against hand-written SQL and Pekko Persistence. The main class,
 * {@code PostgresChanges}, is in the test sources because Pekko Persistence is a test dependency.
 */
@NullMarked
package dev.casty.benchmarks.postgres;

import org.jspecify.annotations.NullMarked;
