/** The last hour of a node's throughput, latency and backlog, for the overview's charts. */
@NullMarked
package dev.casty.dashboard.metrics;

import org.jspecify.annotations.NullMarked;
