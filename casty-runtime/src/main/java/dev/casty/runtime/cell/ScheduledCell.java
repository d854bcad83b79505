package dev.casty.runtime.cell;

import dev.casty.ActorSpec;
import dev.casty.Mailbox;
import dev.casty.Mailbox.WhenFull;
import dev.casty.SystemEvent;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.durability.DurableLifecycle;
import dev.casty.runtime.actor.host.EffectHolder;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.host.MessageWait;
import dev.casty.runtime.actor.host.WaitEdge;
import dev.casty.runtime.actor.jfr.JfrEvents;
import dev.casty.runtime.actor.mailbox.BoundedQueue;
import dev.casty.runtime.actor.mailbox.Envelope;
import dev.casty.runtime.actor.mailbox.LinkedQueue;
import dev.casty.runtime.actor.origin.OriginMark;
import dev.casty.runtime.actor.send.Admission;
import dev.casty.runtime.actor.send.Sending;
import dev.casty.runtime.actor.send.TransactionBlock;
import dev.casty.runtime.actor.supervision.CellState;
import dev.casty.runtime.actor.telemetry.CellStats;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.telemetry.ListenerEpoch;
import dev.casty.runtime.actor.telemetry.MessageCounterTable;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.dispatch.Runner;
import dev.casty.runtime.dispatch.Task;
import dev.casty.runtime.dispatch.WakeUpBatch;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link Cell} that accepts messages and runs the actor on the dispatcher, in batches. A batch has the
 * pending system messages and a limited number of ordinary messages.
 *
 * <p>Messages wait in the {@link LinkedQueue} that the cell extends, or in a {@link BoundedQueue}. System messages wait
 * in a stack that is reversed when it is drained. They take priority, and are handled in every {@link CellState}.
 *
 * <p>A cell is <i>scheduled</i> while it runs or waits for a thread. Otherwise it is <i>idle</i> (it has no messages) or
 * <i>suspended</i> (it can't handle messages, for example during a restart or the lookup of a request id). Only the thread that ends the idle or
 * suspended state may submit the cell, so batches never overlap, and each batch happens-before the next. A message wakes
 * an idle cell; a system message also wakes a suspended one. No wake-up is lost, because a sender adds its message
 * before it checks the cell's state, while the cell publishes its state before it checks for messages.
 */
abstract class ScheduledCell extends NamedCell implements Task {
    private static final VarHandle SUSPENDED;
    private static final VarHandle SYSTEM_MAIL;
    private static final VarHandle STATE;

    static {
        try {
            var lookup = MethodHandles.lookup();
            SUSPENDED = lookup.findVarHandle(ScheduledCell.class, "suspended", boolean.class);
            SYSTEM_MAIL = lookup.findVarHandle(ScheduledCell.class, "systemMail", SystemMessage.Link.class);
            STATE = lookup.findVarHandle(ScheduledCell.class, "state", CellState.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /** The mailbox size at which a {@code MailboxHighWater} event is published. */
    private static final int HIGH_WATER = 10_000;

    // Counting the mailbox costs a cache miss per message, so the interval between counts doubles within these limits.
    private static final int MIN_BATCHES_PER_COUNT = 32;
    private static final int MAX_BATCHES = 1 << 14;

    private static final long SECOND_NANOS = 1_000_000_000;

    private volatile boolean suspended;
    /** Consecutive full batches. Not a cold field, because having cold fields slows down every message. */
    private short fullBatches;

    private volatile SystemMessage.@Nullable Link systemMail;

    @SuppressWarnings("NullAway.Init") // set through STATE
    private volatile CellState state;

    ScheduledCell(Environment environment, @Nullable Cell parent, @Nullable String name, ActorSpec<?> spec) {
        super(environment, parent, name, spec);
        STATE.set(this, CellState.STARTING); // no fence, since the cell is not published yet
        if (plan().mailbox() instanceof Mailbox.Bounded(int capacity, var _)) {
            cold().bounded = new BoundedQueue(capacity);
        }
    }

    /** Calls {@link #prefetch}, now or when the memory budget has room. */
    abstract void launchDurable();

    abstract void beginBatch();

    abstract void handle(Object element);

    abstract @Nullable Object instanceIfAny();

    abstract void handleSystem(SystemMessage message);

    /** Marks the start of code that may run hooks, and during which there is no current message. */
    abstract void enterHook();

    abstract void leaveHook();

    abstract void beforeSuspension();

    abstract void completePassivation();

    /** Relaunches a passivated cell that the caller has woken. Returns false if the system's shutdown stopped it. */
    abstract boolean reactivate();

    // ---- state

    final CellState state() {
        return state;
    }

    final boolean is(CellState expected) {
        return state == expected;
    }

    /** A release store suffices, because other threads check the state again after acting on it. */
    final void enter(CellState next) {
        STATE.setRelease(this, next);
    }

    @Override
    public final boolean isStopped() {
        return state == CellState.STOPPED;
    }

    // ---- sending: any thread

    /**
     * Sends a message, even to a stopped actor. Only the sender that wakes the cell checks whether it has stopped, so
     * senders read nothing that a running batch writes, and each sender's dead letters stay in order.
     */
    @Override
    public final void tell(Object element) {
        // Duplicates the fast path of Sending.tell, to save one level of inlining between two batches.
        int epoch = ListenerEpoch.current();
        if ((epoch == ListenerEpoch.NONE || isUnobserved(epoch))
                && !OriginMark.isInUse()
                && !TransactionBlock.isRunning()
                && EffectHolder.current() == null) {
            deliver(element);
        } else {
            Sending.tell(environment(), this, element);
        }
    }

    @Override
    public final @Nullable Object ask(Object message, @Nullable Duration timeout) {
        return Sending.ask(environment(), this, message, timeout);
    }

    @Override
    public final <T extends @Nullable Object> CompletableFuture<T> askAsync(
            Object message, @Nullable Duration timeout) {
        return Sending.askAsync(environment(), this, message, timeout);
    }

    @Override
    public final void deliver(Object element) {
        if (!isBounded()) {
            if (push(element)) {
                submit();
            }
        } else if (plan().mailbox() instanceof Mailbox.Bounded(int _, var whenFull)
                && new Admission(this, boundedQueue(), whenFull).offer(element)) {
            wakeForBoundedMessage();
        }
        announce(element);
    }

    /** Tells the durable half about an ask. This comes after the wake-up, which connects a passivated cell to its journal. */
    private void announce(Object element) {
        if (element instanceof Ask && hasCold()) {
            var durable = durability();
            if (durable != null) {
                durable.input().enqueued(element);
            }
        }
    }

    /** See {@link HostedActor#deliverOrWait}. */
    public final boolean deliverOrWait(Object element, Runnable onSpace) {
        if (!(isBounded()
                && plan().mailbox() instanceof Mailbox.Bounded(int _, var whenFull)
                && whenFull == WhenFull.BLOCK)) {
            deliver(element);
        } else if (boundedQueue().offerOrObserve(element, onSpace)) {
            wakeForBoundedMessage();
            announce(element);
        } else {
            return false;
        }
        return true;
    }

    @Override
    public final void enqueue(Object element) {
        if (isBounded()) {
            boundedQueue().push(element);
            wakeForBoundedMessage();
        } else if (push(element)) {
            submit();
        }
        announce(element);
    }

    private BoundedQueue boundedQueue() {
        return Objects.requireNonNull(cold().bounded, "bounded");
    }

    private void wakeForBoundedMessage() {
        if (tryWake()) {
            submit();
            WakeUpBatch.flushCurrent(); // a deferred wake-up would let the mailbox fill up needlessly
        }
    }

    /** Called by the sender that has woken the cell. If the actor has stopped, that sender rejects the message. */
    private void submit() {
        if (state == CellState.RUNNING || needsBatch()) {
            environment().dispatcher().execute(this);
        }
    }

    private boolean needsBatch() {
        if (is(CellState.PASSIVATED) && reactivate()) {
            return false;
        }
        if (isStopped()) {
            rejectNext();
            return !tryBecomeIdle();
        }
        return true;
    }

    final void tellSystem(SystemMessage message) {
        SystemMessage.Link top;
        do {
            top = systemMail;
        } while (!SYSTEM_MAIL.compareAndSet(this, top, new SystemMessage.Link(message, top)));
        boolean maySubmit = tryWake() || (suspended && SUSPENDED.compareAndSet(this, true, false));
        if (maySubmit && !(is(CellState.PASSIVATED) && reactivate())) {
            environment().dispatcher().execute(this);
        }
    }

    /** Runs a short task on the actor's thread, between two messages. */
    public final void runBetweenMessages(Runnable task) {
        tellSystem(new SystemMessage.Run(task));
    }

    /** Submits the first batch of an activation. Any previous actor with the same name must have stopped. */
    final void launch() {
        if (!hasCold() || durability() == null) {
            environment().dispatcher().execute(this);
        } else {
            launchDurable();
        }
    }

    /** Submits the first batch once the state has been read. */
    final void prefetch(DurableLifecycle state) {
        state.prefetch(() -> environment().dispatcher().execute(this));
    }

    // ---- batches: one thread at a time

    @Override
    public final void run() {
        run(Runner.current());
    }

    /** Stays below 325 bytes of bytecode, the most that HotSpot inlines into the worker's loop. */
    @Override
    public final void run(@Nullable Runner runner) {
        // An interrupt is meant for the running handler, and must not reach the next one.
        var interruptible = runner != null && runner.ownsThread() ? Thread.currentThread() : null;
        int remaining = environment().dispatcher().batchSize();
        var counters = ListenerEpoch.current() == ListenerEpoch.NONE
                ? null
                : environment().listeners().counterTable(runner);
        // Read once, because the plan is next to the tail, which senders write constantly.
        var type = counters == null ? null : plan().type();
        MessageCounterTable.Counter counter = null;
        boolean isHeldUp = false;
        try {
            beginBatch();
            handleSystemMail();
            // A system message that a hook sent to its own actor, such as a stop, precedes the next message.
            while (remaining > 0 && systemMail == null && state == CellState.RUNNING) {
                boolean hasCold = hasCold(); // read once too
                boolean external = hasCold && isNextExternal();
                var element = external ? pollExternal() : peek();
                if (element == null) {
                    break;
                } else if (hasCold && putBackUntilReady(element, external)) {
                    isHeldUp = true;
                    break;
                }
                remaining--;
                // A dormant cell queues the message again when it creates its instance.
                if (counters != null && type != null && instanceIfAny() != null) {
                    counter = HandlerInvoker.count(element, type, counters, counter);
                }
                try {
                    handle(element);
                } finally {
                    removeElement(external);
                }
                if (interruptible != null && interruptible.isInterrupted()) {
                    Thread.interrupted();
                }
                handleSystemMail();
                if (runner != null && runner.shouldYield()) {
                    break;
                }
            }
            afterMessages(remaining == 0);
        } finally {
            endBatch(isHeldUp);
        }
    }

    /** Handles the system messages that are pending now. Any that they add wait for the next call. */
    private void handleSystemMail() {
        if (systemMail == null) {
            return;
        }
        enterHook();
        VirtualMachineError error = null;
        var newest = (SystemMessage.Link) SYSTEM_MAIL.getAndSet(this, null);
        for (var link = SystemMessage.Link.reverse(newest); link != null; link = link.next) {
            try {
                handleSystem(link.message);
            } catch (VirtualMachineError e) {
                error = e; // rethrown after the remaining messages, which would otherwise be lost
            }
        }
        leaveHook();
        if (error != null) {
            throw error;
        }
    }

    private void afterMessages(boolean fullBatch) {
        if (isStopped()) {
            rejectAll();
            return;
        }
        trackBacklog(fullBatch);
        var residency = hasCold() ? cold().residency : null;
        if (residency != null) {
            residency.afterBatch();
        }
    }

    private void endBatch(boolean isHeldUp) {
        var durable = hasCold() ? durability() : null;
        if (durable != null) {
            durable.input().afterBatch();
        }
        if ((state == CellState.RUNNING && !isHeldUp) || isStopped()) {
            if (needsAnotherBatch()) {
                environment().dispatcher().executeLater(this);
            }
        } else if (isReadyToPassivate()) {
            endLastBatch();
        } else if (!trySuspend()) {
            environment().dispatcher().executeLater(this);
        }
    }

    private boolean isReadyToPassivate() {
        return is(CellState.PASSIVATING) && !isDurableAnd(DurableLifecycle::isStopDeferred);
    }

    /** Once the cell is idle, each later sender reactivates it or forwards its own message. */
    private void endLastBatch() {
        completePassivation();
        if (is(CellState.PASSIVATED)) {
            dropSettledNotice();
            restUnlessNeeded();
            return;
        }
        while (needsAnotherBatch()) {
            if (systemMail != null) {
                environment().dispatcher().executeLater(this);
                return;
            }
            rejectAll();
        }
    }

    /** Lets a passivated cell become idle. A message that has arrived meanwhile begins another activation. */
    final void restUnlessNeeded() {
        if (needsAnotherBatch() && !reactivate()) {
            environment().dispatcher().executeLater(this);
        }
    }

    /** Passivation has processed all receipts, so a notice about them is no reason to reactivate the actor. */
    private void dropSettledNotice() {
        var newest = systemMail;
        if (newest != null && newest.message instanceof SystemMessage.Settled) {
            SYSTEM_MAIL.compareAndSet(this, newest, newest.next);
        }
    }

    /** If this returns false, the cell has become idle. */
    private boolean needsAnotherBatch() {
        return (hasCold() && hasUnstashed()) || !tryBecomeIdle();
    }

    /** As soon as the cell is idle, another thread may run it, so only thread-safe state is read after that point. */
    private boolean tryBecomeIdle() {
        if (systemMail != null || (isBounded() && !boundedQueue().isEmpty()) || !tryIdle()) {
            return false;
        }
        // A sender that added a message just before the cell became idle has not submitted it.
        boolean hasMail = systemMail != null || (isBounded() && !boundedQueue().isEmpty());
        return !hasMail || !tryWake();
    }

    private boolean trySuspend() {
        beforeSuspension();
        suspended = true;
        return systemMail == null || !SUSPENDED.compareAndSet(this, true, false);
    }

    final void rejectAll() {
        while (rejectNext()) {
            // until the mailbox is empty
        }
    }

    private boolean rejectNext() {
        var element = isNextExternal() ? pollExternal() : poll();
        if (element == null) {
            return false;
        }
        reject(element);
        removeElement(true);
        return true;
    }

    // ---- the current element

    /** Whether the next element comes from the stash or a bounded mailbox, rather than from the cell's own queue. */
    private boolean isNextExternal() {
        return isBounded() || hasUnstashed();
    }

    private @Nullable Object pollExternal() {
        var cold = cold();
        var stash = cold.stash;
        cold.wasStashed = stash != null && stash.hasUnstashed();
        var element = stash != null && cold.wasStashed
                ? stash.pollUnstashed()
                : boundedQueue().poll();
        if (element != null) {
            cold.borrowsHead = borrowHead(element);
            if (!cold.borrowsHead) {
                cold.element = element;
            }
        }
        return element;
    }

    /** An element that a durable actor can't take yet stays first in line, and a system message resumes the cell. */
    private boolean putBackUntilReady(Object element, boolean external) {
        var durable = durability();
        if (durable == null || durable.input().admits(element)) {
            return false;
        }
        if (external) {
            var cold = cold();
            if (cold.wasStashed) {
                ensureStash().putBack(element);
            } else {
                boundedQueue().putBack(element);
            }
            clearElement(cold, true);
        }
        return true;
    }

    /** Returns the message or envelope that is being handled. */
    final @Nullable Object element() {
        var cold = coldIfAny();
        var external = cold == null ? null : cold.element;
        return external == null ? currentElement() : external;
    }

    @Override
    public final @Nullable Object current() {
        var element = element();
        return element instanceof Envelope envelope ? envelope.message() : element;
    }

    private void removeElement(boolean external) {
        if (!hasCold()) {
            remove();
            return;
        }
        var cold = cold();
        boolean wasFromMailbox = !cold.wasStashed;
        clearElement(cold, external);
        if (cold.durability != null) {
            cold.durability.input().afterMessage(wasFromMailbox);
        }
    }

    private void clearElement(ColdFields cold, boolean external) {
        if (!external || cold.borrowsHead) {
            remove();
        }
        cold.borrowsHead = false;
        cold.wasStashed = false;
        if (cold.element != null) {
            cold.element = null;
        }
    }

    // ---- waiting for other actors

    @Override
    public final @Nullable WaitEdge beginWait(MessageWait wait) {
        var cold = cold();
        var previous = cold.wait;
        cold.wait = wait;
        if (!(wait.receiver() instanceof ScheduledCell)) {
            environment().host().mayWaitForOtherNode();
        }
        return previous;
    }

    @Override
    public final void endWait(@Nullable WaitEdge previous) {
        cold().wait = previous;
    }

    @Override
    public final @Nullable WaitEdge currentWait() {
        var cold = coldIfAny();
        return cold == null ? null : cold.wait;
    }

    /** Thread-safe. */
    final boolean hasSystemMail() {
        return systemMail != null;
    }

    // ---- backlog

    /** Whether the mailbox contains a message. Must be called on the actor's thread, between two messages. */
    final boolean hasMessages() {
        return isBounded() ? !boundedQueue().isEmpty() : peek() != null;
    }

    final boolean hasUnstashed() {
        var stash = stashIfAny();
        return stash != null && stash.hasUnstashed();
    }

    /** Counts the mailbox up to a limit. An unbounded mailbox includes the current message. Thread-safe. */
    final int mailboxSize(int limit) {
        return isBounded() ? boundedQueue().count(limit) : count(limit);
    }

    /** Takes a snapshot for metrics. Thread-safe. */
    public final CellStats stats() {
        var cold = coldIfAny();
        var timers = cold == null ? null : cold.timers;
        var durable = durability();
        int size = isIdle() ? 0 : mailboxSize(HIGH_WATER);
        var oldest = size == 0 || isBounded() ? null : first(ObservedMessage.class, HIGH_WATER);
        return new CellStats(
                size,
                oldest == null ? 0 : Math.max(0, environment().clock().nanoTime() - oldest.enqueuedAt()),
                timers == null ? 0 : timers.size(),
                durable == null ? 0 : durable.pendingDeliveries());
    }

    private void trackBacklog(boolean fullBatch) {
        if (!fullBatch) {
            fullBatches = 0;
        } else if (!isBounded() && ++fullBatches >= MIN_BATCHES_PER_COUNT && Integer.bitCount(fullBatches) == 1) {
            checkHighWater();
            if (fullBatches == MAX_BATCHES) {
                fullBatches = MAX_BATCHES / 2;
            }
        }
    }

    private void checkHighWater() {
        int size = count(HIGH_WATER);
        if (size >= HIGH_WATER) {
            publish(new SystemEvent.MailboxHighWater(path(), size));
        }
    }

    @Override
    public final String nameOf(Object message) {
        return Descriptions.qualifiedName(message);
    }

    @Override
    public final void onLongRun(long nanos) {
        var message = current();
        if (nanos < 2 * SECOND_NANOS) {
            JfrEvents.longHandler(this, message == null ? "" : Descriptions.name(message));
        }
        environment().listeners().handlerRunsLong(this, message, Duration.ofNanos(nanos));
        if (!isBounded()) {
            checkHighWater(); // the mailbox may grow for a long time before the batch ends
        }
    }
}
