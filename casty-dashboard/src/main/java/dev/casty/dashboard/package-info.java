/**
 * A web dashboard for a running actor system. {@link dev.casty.dashboard.Dashboard} serves it from an
 * embedded HTTP server, and {@link dev.casty.dashboard.DashboardPages} lets an application serve it from its own.
 */
@NullMarked
package dev.casty.dashboard;

import org.jspecify.annotations.NullMarked;
