/**
 * Questions on their way: a message with somebody who waits for the reply. An ask lies in the mailbox like any message and
 * needs no actor of its own.
 *
 * <p>The way of an ask on one machine, from the ref to the reply:
 *
 * <pre>
 * GeneratedRef            the ref of the one who is asked; gives the message to its Target, which is a Cell
 *   |
 * Asking                  makes the ask: a BlockingAsk, or a FutureAsk whose reply arrives in a future
 * LocalDeadlockDetector   refuses it if the one who is asked waits for the asker, who is an actor, over however many others
 *   |
 * ScheduledCell           the cell of the one who is asked: puts the ask into its mailbox, and wakes the cell if it rests
 * LinkedQueue             the mailbox, in which the ask is its own place; one with a bound is a BoundedQueue behind an Admission
 * Dispatcher              gives the cell a turn on a worker
 *   |
 * HandlerInvoker          takes the message out of the ask, and looks up who handles it now
 * Handlers                the generated table; calls the method with @On, and gives back what that returns
 * Replier                 makes the reply of it: at once, or later if the handler has a ReplyTo or a CompletionStage
 *   |
 * Persistence             of a durable actor: appends what the handler has changed to the journal
 * Outbox                  holds the ask, which has its reply by now, until the journal says that the changes are safe
 *   |
 * Ask                     takes the first outcome that comes: a reply, a failure, or the end of the asker's patience
 * BlockingAsk             wakes the asker's thread, which returns the reply or throws
 * FutureAsk               completes the asker's future, or gives the reply to the actor that goes on with it
 * </pre>
 *
 * <p>An ask that comes from another machine is an {@code ArrivedAsk}, and takes the same way from the mailbox on.
 */
@NullMarked
package dev.casty.runtime.ask;

import org.jspecify.annotations.NullMarked;
