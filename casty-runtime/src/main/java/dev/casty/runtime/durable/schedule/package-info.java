/**
 * Runs the handlers that have a {@code @Schedule}. A built-in durable actor for each schedule stores its progress, sets
 * a reminder for the next time, and calls the handler. Every node keeps telling that actor to check, so none is
 * elected.
 */
@NullMarked
package dev.casty.runtime.durable.schedule;

import org.jspecify.annotations.NullMarked;
