/** Measures the failover time of a cluster on PostgreSQL whose processes are killed under load. */
@NullMarked
package dev.casty.benchmarks.failover;

import org.jspecify.annotations.NullMarked;
