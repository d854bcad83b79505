/**
 * The scheduler that runs actors on a few long-lived virtual threads, the workers. See
 * {@link dev.casty.runtime.dispatch.WorkerPool} for the design, including how it copes with blocking handlers.
 */
@NullMarked
package dev.casty.runtime.dispatch;

import org.jspecify.annotations.NullMarked;
