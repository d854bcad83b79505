/**
 * Request-reply messaging. An ask is a mailbox element that also holds its outcome, so it needs no temporary actor.
 *
 * <p>{@code Sending} creates a {@code BlockingAsk} or a {@code FutureAsk}, checks a blocking ask for deadlock, and
 * enqueues it in the receiver's mailbox. A worker runs the handler, whose result becomes the reply. A durable actor
 * holds the reply back until the journal has committed its changes. The first outcome (reply, failure or timeout) then
 * unparks the caller or completes its future. An ask from another node is a {@code ReceivedAsk}, and takes the same
 * path from the mailbox on.
 */
@NullMarked
package dev.casty.runtime.actor.ask;

import org.jspecify.annotations.NullMarked;
