/**
 * One actor, as the runtime sees it. A {@link dev.casty.runtime.cell.Cell} is one object, built in layers, each a subclass of the one above it here:
 *
 * <pre>
 * LinkedQueue       its mailbox
 * ReceivingCell     what senders look at for each message
 * NamedCell         who it is
 * DurableCell       what it does to the world waits until its changes are safe
 * MailboxCell       its mail, and who wakes it
 * ScheduledCell     its turns on the dispatcher
 * LivingCell        where it is in its life, and the instance that lives
 * StoppingCell      its end
 * PassivatingCell   it leaves memory while nobody needs it
 * StartingCell      its instances, the first and those after a failure
 * SupervisedCell    what becomes of it when it fails
 * BehavingCell      its behaviours
 * StashingCell      the message at hand, and those that were put aside
 * ReplyingCell      its answers
 * HandlingCell      the call of a handler for each message
 * TimedCell         timers
 * WatchingCell      whom it watches, and who watches it
 * ParentCell        its children
 * Cell              what its host wants of it
 * </pre>
 *
 * <p>What only some actors use (children, timers, a stash, watches, deliveries, reminders) hangs on in objects of its own, made at first use.
 */
@NullMarked
package dev.casty.runtime.cell;

import org.jspecify.annotations.NullMarked;
