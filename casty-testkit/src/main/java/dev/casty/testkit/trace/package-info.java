/**
 * The trace that a failed simulation prints. {@link dev.casty.testkit.trace.Trace} collects the events, and
 * {@link dev.casty.testkit.trace.TraceFormatter} formats them.
 */
@NullMarked
package dev.casty.testkit.trace;

import org.jspecify.annotations.NullMarked;
