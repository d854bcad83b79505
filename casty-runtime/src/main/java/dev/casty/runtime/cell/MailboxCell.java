package dev.casty.runtime.cell;

import dev.casty.ActorSpec;
import dev.casty.ActorStoppedException;
import dev.casty.Mailbox;
import dev.casty.Mailbox.WhenFull;
import dev.casty.SystemEvent;
import dev.casty.runtime.dispatch.Burst;
import dev.casty.runtime.dispatch.Task;
import dev.casty.runtime.durable.EffectHolder;
import dev.casty.runtime.host.HostedActor;
import dev.casty.runtime.mailbox.BoundedQueue;
import dev.casty.runtime.mailbox.LinkedQueue;
import dev.casty.runtime.telemetry.Attention;
import dev.casty.runtime.telemetry.ObservedMessage;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The layer of a cell for its mail: what waits, and who wakes the actor for it.
 *
 * <p>Two kinds of mail wait here. Messages lie in the {@link LinkedQueue} that the cell itself is, or in a
 * {@link BoundedQueue}. System messages lie in a stack that is turned over when it is taken; they go first, and are handled
 * even while the actor takes no messages.
 *
 * <p>A cell is <i>scheduled</i> while it runs or waits for its turn. Else it <i>rests</i> (no mail) or is <i>suspended</i>
 * (it has mail, but takes none: its actor is to be restarted, say). Only who ends the rest or the suspension may submit it,
 * so it never runs twice at a time. Messages end the rest, system messages both. Who sends one adds it first and then looks
 * whether the cell rests or is suspended; the cell says so first and then looks for mail: one of the two sees the other.
 * Each run happens after the one before, because the right to submit passes from one to the next, and so do the effects of
 * handlers.
 */
abstract class MailboxCell extends DurableCell implements Task {
    private static final VarHandle SUSPENDED;
    private static final VarHandle SYSTEM_MAIL;

    static {
        try {
            var lookup = MethodHandles.lookup();
            SUSPENDED = lookup.findVarHandle(MailboxCell.class, "suspended", boolean.class);
            SYSTEM_MAIL = lookup.findVarHandle(MailboxCell.class, "systemMail", SystemMail.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /** How many waiting messages are worth an event. */
    private static final int HIGH_WATER = 10_000;
    /** After so many full batches in a row the mailbox is counted, which takes a cache miss a message. Then after twice as many, up to a limit. */
    private static final int BATCHES_BEFORE_COUNT = 32;

    private static final int MOST_BATCHES = 1 << 14;

    private volatile boolean suspended;
    /** How many batches in a row were full, up to a limit. Not among the extras: who has any pays for them with each message. */
    private short fullBatches;

    private volatile @Nullable SystemMail systemMail;

    MailboxCell(Environment environment, @Nullable Cell parent, @Nullable String name, ActorSpec<?> spec) {
        super(environment, parent, name, spec);
        if (mailbox() instanceof Mailbox.Bounded(int capacity, var whenFull)) {
            extras().bounded = new BoundedQueue(capacity);
        }
    }

    /** Whether messages are handled now, or wait. Asked on the cell's thread. */
    abstract boolean acceptsMail();

    /** The exception for an ask of the stopped actor. */
    abstract ActorStoppedException stoppedException(Object message);

    /** Whether the cell has left memory, and goes on itself with what comes next. */
    abstract boolean isAsleep();

    /** Lets such a cell begin again. For who has ended its rest. False if it has stopped instead, as its system has closed. */
    abstract boolean wakeUp();

    /** The next message that was stashed and brought back, or null. */
    abstract @Nullable Object pollUnstashed();

    abstract boolean hasUnstashed();

    private BoundedQueue boundedQueue() {
        return Objects.requireNonNull(extras().bounded, "bounded");
    }

    // ---- adding mail: any thread

    /**
     * Adds an element as the mailbox's bound allows. To a stopped actor, too: whether it has stopped is only looked at once
     * the element has ended its rest, so that a sender reads nothing here that the running turn writes, and dead letters of
     * one sender come in the order in which they were sent.
     */
    @Override
    public final void tell(Object element) {
        // Here, although Asking does the same: a call less lies between two turns.
        int attention = Attention.now();
        if ((attention == Attention.NONE || isOverlooked(attention)) && EffectHolder.current() == null) {
            deliver(element);
        } else {
            Asking.tell(environment(), this, element);
        }
    }

    /** As {@link #tell}, whoever sends it. */
    @Override
    public final void deliver(Object element) {
        if (!isBounded()) {
            if (push(element)) {
                submit();
            }
        } else if (mailbox() instanceof Mailbox.Bounded(int capacity, var whenFull)
                && new Admission(this, boundedQueue(), whenFull).offer(element)) {
            wakeToMessage();
        }
    }

    /** See {@link HostedActor#deliverOrWait}. */
    public final boolean deliverOrWait(Object element, Runnable whenRoom) {
        if (!letsSendersWait()) {
            deliver(element);
        } else if (boundedQueue().offerOrWait(element, whenRoom)) {
            wakeToMessage();
        } else {
            return false;
        }
        return true;
    }

    /** Whether who sends to it waits while its mailbox is full. */
    private boolean letsSendersWait() {
        return isBounded()
                && mailbox() instanceof Mailbox.Bounded(int capacity, var whenFull)
                && whenFull == WhenFull.BLOCK;
    }

    /** Adds an element whatever the bound: for what the runtime itself delivers. */
    final void add(Object element) {
        if (isBounded()) {
            boundedQueue().push(element);
            wakeToMessage();
        } else if (push(element)) {
            submit();
        }
    }

    private void wakeToMessage() {
        if (rouse()) {
            submit();
            // There would soon be no room for others, only because the actor sleeps.
            Burst.wakeNow();
        }
    }

    /** After a message has ended the rest. A stopped actor needs no turn for it: whoever sent it refuses it. */
    private void submit() {
        if (acceptsMail() || needsTurn()) {
            environment().dispatcher().execute(this);
        }
    }

    private boolean needsTurn() {
        if (isAsleep() && wakeUp()) {
            return false;
        }
        if (isStopped()) {
            refuseNext();
            return !rests();
        }
        return true;
    }

    final void tellSystem(SystemMessage message) {
        SystemMail before;
        SystemMail mail;
        do {
            before = systemMail;
            mail = new SystemMail(message, before);
        } while (!SYSTEM_MAIL.compareAndSet(this, before, mail));
        wake();
    }

    /** After something was added that does not end the rest by itself. */
    private void wake() {
        boolean mayRun = rouse() || suspended && SUSPENDED.compareAndSet(this, true, false);
        if (mayRun && !(isAsleep() && wakeUp())) {
            environment().dispatcher().execute(this);
        }
    }

    // ---- taking mail: one thread at a time

    final boolean hasSystemMail() {
        return systemMail != null;
    }

    /** Takes all system messages that wait, the oldest first. */
    final @Nullable SystemMail takeSystemMail() {
        return SystemMail.oldestFirst((SystemMail) SYSTEM_MAIL.getAndSet(this, null));
    }

    final boolean mustGoOn() {
        return hasExtras() && hasUnstashed() || !rests();
    }

    /** Rests if there is no mail. From then on another thread may run the cell: only what any thread may read is looked at. */
    private boolean rests() {
        if (systemMail != null || isBounded() && !boundedQueue().isEmpty() || !rest()) {
            return false;
        }
        // Who added something before the rest began has woken nobody.
        boolean hasMail = systemMail != null || isBounded() && !boundedQueue().isEmpty();
        return !hasMail || !rouse();
    }

    /** As {@link #rests}, for a cell that takes no messages now. */
    final boolean isSuspended() {
        suspended = true;
        return systemMail == null || !SUSPENDED.compareAndSet(this, true, false);
    }

    final boolean comesFromElsewhere() {
        return isBounded() || hasUnstashed();
    }

    /** What is next, and not to come out of the cell's own queue: it was brought back, or the mailbox is a bounded one. */
    final @Nullable Object nextElsewhere() {
        var all = extras();
        all.wasStashed = hasUnstashed();
        var element = all.wasStashed ? pollUnstashed() : boundedQueue().poll();
        if (element != null) {
            all.lent = lend(element);
            if (!all.lent) {
                all.element = element;
            }
        }
        return element;
    }

    /** What is being handled. Only while it is. */
    final @Nullable Object element() {
        var all = extrasIfAny();
        var other = all == null ? null : all.element;
        return other == null ? atHand() : other;
    }

    final void removeElement(boolean elsewhere) {
        if (!hasExtras()) {
            remove();
            return;
        }
        var all = extras();
        if (!elsewhere || all.lent) {
            remove();
        }
        boolean wasFromMailbox = !all.wasStashed;
        all.lent = false;
        all.wasStashed = false;
        if (all.element != null) {
            all.element = null;
        }
        if (all.effects != null) {
            all.effects.afterMessage(wasFromMailbox);
        }
    }

    // ---- how much waits

    /** What another thread sees of it. */
    public final Sight sight() {
        var all = extrasIfAny();
        var timers = all == null ? null : all.timers;
        var effects = all == null ? null : all.effects;
        int waiting = isResting() ? 0 : isBounded() ? boundedQueue().count(HIGH_WATER) : count(HIGH_WATER);
        var observed = waiting == 0 || isBounded() ? null : first(ObservedMessage.class, HIGH_WATER);
        long oldest = observed == null ? 0 : environment().clock().nanoTime() - observed.arrivedAt();
        return new Sight(
                waiting,
                Math.max(0, oldest),
                timers == null ? 0 : timers.size(),
                effects == null ? 0 : effects.pendingDeliveries());
    }

    /** Tells that senders are too fast: not once a message, and the less often the longer they are. */
    final void watchLevel(boolean fullBatch) {
        if (!fullBatch) {
            fullBatches = 0;
        } else if (!isBounded() && ++fullBatches >= BATCHES_BEFORE_COUNT && Integer.bitCount(fullBatches) == 1) {
            tellIfHigh();
            if (fullBatches == MOST_BATCHES) {
                fullBatches = MOST_BATCHES / 2;
            }
        }
    }

    final void tellIfHigh() {
        int waiting = count(HIGH_WATER);
        if (waiting >= HIGH_WATER) {
            publish(new SystemEvent.MailboxHighWater(path(), waiting));
        }
    }

    /** Whether a message waits. On the cell's thread, while it handles none. */
    final boolean hasMessages() {
        return isBounded() ? !boundedQueue().isEmpty() : peek() != null;
    }

    /** How many messages are in its mailbox, counted no further than the limit, and with one that is at hand. Any thread. */
    final int waiting(int limit) {
        return isBounded() ? boundedQueue().count(limit) : count(limit);
    }

    // ---- what is not delivered

    /** Makes all that waits dead letters, once the actor has stopped. On the cell's thread. */
    final void refuseAll() {
        while (refuseNext()) {
            // the next
        }
    }

    /** False if nothing waits. For who has ended the rest, as the cell's thread has. */
    private boolean refuseNext() {
        var element = comesFromElsewhere() ? nextElsewhere() : poll();
        if (element == null) {
            return false;
        }
        refuse(element);
        removeElement(true);
        return true;
    }

    /** Tells about one element that the actor, which has stopped, will not handle. */
    void refuse(Object element) {
        Undelivered.refuse(this, element);
    }

    @Override
    public final void deadLetter(Object message, String reason) {
        publish(new SystemEvent.DeadLetter(path(), ObservedMessage.plain(message), reason));
    }
}
