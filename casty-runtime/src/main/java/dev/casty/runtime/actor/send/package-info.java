/**
 * The sender's side of sending and asking: telemetry, timeouts, and admission to a bounded mailbox. This code runs on
 * the sender's thread and sees a local actor only as a {@link dev.casty.runtime.actor.send.ReceivingCell}.
 */
@NullMarked
package dev.casty.runtime.actor.send;

import org.jspecify.annotations.NullMarked;
