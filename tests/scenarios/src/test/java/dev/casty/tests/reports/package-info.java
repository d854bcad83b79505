/**
 * Checks views, the event log, projections and erasure on a real PostgreSQL. The checker writes and compiles two releases of
 * an application, takes them through deployments, restores and moves, and compares what they report with a model of the
 * acknowledged requests.
 */
@NullMarked
package dev.casty.tests.reports;

import org.jspecify.annotations.NullMarked;
