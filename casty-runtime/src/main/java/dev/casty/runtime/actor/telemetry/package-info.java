/**
 * Notifies a system's listeners of events and messages, and counts messages. While there are no message listeners there
 * is no {@link dev.casty.runtime.actor.telemetry.MessageListeners}, and messages are not wrapped.
 */
@NullMarked
package dev.casty.runtime.actor.telemetry;

import org.jspecify.annotations.NullMarked;
