package dev.casty.runtime.cell;

import dev.casty.ActorSpec;
import dev.casty.runtime.actor.durability.DurableLifecycle;
import dev.casty.runtime.actor.durability.StashPlace;
import dev.casty.runtime.actor.host.ForwardingAddress;
import dev.casty.runtime.actor.supervision.CellState;
import dev.casty.runtime.actor.timer.ReceiveTimeout;
import dev.casty.runtime.actor.work.Departure;
import dev.casty.runtime.actor.work.Work;
import org.jspecify.annotations.Nullable;

/**
 * Removes an actor's instance from memory once it has been idle for a while and has no work that only this instance
 * could finish.
 *
 * <p>The actor accepts messages throughout, so senders notice nothing: a message that arrives during passivation
 * reactivates the cell, or goes to the forwarding address if there is one. Only its refs retain a passivated cell.
 */
final class Passivation {
    private final Cell cell;
    private final long idleNanos;
    /** Null if the cell itself is reactivated. */
    private final @Nullable ForwardingAddress forwarding;

    private @Nullable ReceiveTimeout idleTimer;
    private boolean wasReactivated;
    /** How many messages the instance has begun to handle, up to two. */
    private byte messages;
    /** Whether another instance would be no more likely to get past the first message, if this one has stashed it. */
    private boolean isLastAttempt;
    // Each side writes its flag before it reads the other, so at least one of them notices.
    private volatile boolean isReferenced;
    private volatile boolean storedNothing;

    private Passivation(Cell cell, long idleNanos, @Nullable ForwardingAddress forwarding) {
        this.cell = cell;
        this.idleNanos = idleNanos;
        this.forwarding = forwarding;
    }

    /** Configures passivation for a cell. It takes effect with {@link #startTimer}. */
    static Passivation enable(Cell cell, long idleNanos, @Nullable ForwardingAddress forwarding) {
        var passivation = new Passivation(cell, idleNanos, forwarding);
        cell.cold().passivation = passivation;
        return passivation;
    }

    private static @Nullable Passivation ifAny(Cell cell) {
        var cold = cell.coldIfAny();
        return cold == null ? null : cold.passivation;
    }

    /**
     * Handles a repeated spawn of an actor. If the actor can be passivated, its next activation uses this spec. That
     * keeps the result the same whether or not the passivated cell was garbage-collected in between. Thread-safe.
     */
    static void updateSpec(Cell cell, ActorSpec<?> spec) {
        if (ifAny(cell) != null) {
            cell.useFactoryOf(spec);
        }
    }

    /** Records that another actor stores a ref to the cell, whose spec must then be stored too. Thread-safe. */
    static void markReferenced(Cell cell) {
        var passivation = ifAny(cell);
        if (passivation != null && !passivation.isReferenced) {
            passivation.isReferenced = true;
            if (passivation.storedNothing) {
                cell.tellSystem(SystemMessage.Remind.INSTANCE); // reactivates it, so that it stores the spec
            }
        }
    }

    long idleNanos() {
        return idleNanos;
    }

    boolean isLocal() {
        return forwarding == null;
    }

    void startTimer() {
        if (idleTimer == null) {
            messages = 0;
            idleTimer = ReceiveTimeout.start(cell, SystemMessage.Passivate.INSTANCE, idleNanos);
        }
    }

    void recordActivity() {
        if (messages < 2) {
            messages++;
        }
        if (idleTimer != null) {
            idleTimer.recordActivity();
        }
    }

    /** Returns when the actor last handled a message, or {@code otherwise} if it is not running. May be stale. */
    long lastActivityNanos(long otherwise) {
        var timer = idleTimer;
        return timer == null ? otherwise : timer.lastActivityNanos();
    }

    void cancelTimer() {
        if (idleTimer != null) {
            idleTimer.cancel();
            idleTimer = null;
        }
    }

    static void passivateIfIdle(Cell cell) {
        var durable = cell.durability();
        if (durable != null) {
            durable.input().settleQueuedCommits(); // an eviction is not a system message
        }
        var cold = cell.cold();
        var passivation = cold.passivation;
        if (passivation != null && cell.is(CellState.RUNNING) && !UnfinishedWork.delays(cell, Departure.IDLE)) {
            if (durable != null && !durable.lifecycle().beforePassivation()) {
                return;
            }
            cell.enter(CellState.PASSIVATING);
            // The timer would reactivate the actor if the last write takes longer than the idle time.
            passivation.cancelTimer();
            cold.forwarding = passivation.forwarding;

            Lifecycle.stopInstance(cell);
        } else if (cell.is(CellState.RUNNING) && cell.isKeyed() && UnfinishedWork.has(cell, Work.CHILD)) {
            cell.events().keptByChildren(cell.actorClass(), cell.path());
        }
    }

    /** The spec lets a stored ref reactivate the actor. An unreferenced actor without a state stores nothing. */
    static boolean needsSpec(Cell cell, boolean hasState) {
        var passivation = ifAny(cell);
        if (passivation == null || !passivation.isLocal()) {
            return false;
        }
        passivation.storedNothing = !hasState;
        return hasState || passivation.isReferenced;
    }

    /** Completes the passivation at the end of a batch, after the last changes have been committed. */
    static void complete(Cell cell) {
        var cold = cell.cold();
        if (cold.isKeyedStop) {
            endIncarnation(cell);
        }
        if (cold.forwarding != null) {
            cold.passivated = true;
            Lifecycle.terminate(cell);
            return;
        }
        // Bookkeeping also wakes the cell, but only a message may start the next incarnation.
        if (cell.isKeyed() && cell.isDurableAnd(DurableLifecycle::mayHaveEnded)) {
            Dormancy.decideAgain(cell);
        }
        Lifecycle.reset(cell);
        cell.enter(CellState.PASSIVATED);
        cell.ifDurable(DurableLifecycle::stopped);
        if (cold.passivation != null) {
            cold.passivation.cancelTimer();
        }
        cell.environment().listeners().actorStopped(cell, !cold.isKeyedStop);
        Residency.end(cell);
        cell.shrinkForPassivation();
        cell.environment().passivated(cell);
    }

    /** Whether the activation that is about to begin is only for the cell's mail, rather than for a spawn or a wake time. */
    static boolean isActivatedOnDemand(Cell cell) {
        var cold = cell.cold();
        return cold.passivation != null
                && cold.passivation.isLocal()
                && (cold.passivation.wasReactivated || (cold.reactivation != null && cold.reactivation.isForMessage()));
    }

    /** Passivates a cell that has neither read its state nor started. */
    static void cancelActivation(Cell cell) {
        cell.enter(CellState.PASSIVATED);
        cell.shrinkForPassivation();
        cell.environment().passivated(cell);
        cell.restUnlessNeeded();
    }

    /** Implements {@link ScheduledCell#reactivate}, on the thread that has woken the cell. */
    static boolean reactivate(Cell cell) {
        if (!cell.environment().beforeReactivation(cell)) {
            cell.enter(CellState.STOPPED);
            return false;
        }
        var passivation = ifAny(cell);
        if (passivation != null) {
            passivation.wasReactivated = true;
        }
        cell.enter(CellState.STARTING);
        Lifecycle.attachDurability(cell);
        if (cell.cold().isStartDelayed) {
            // The effect that stopped the actor is still pending, and its handler would stop it again at once.
            cell.environment().scheduler().schedule(Supervisor.BLOCKED_JOURNAL_DELAY_NANOS, cell::launch);
        } else {
            cell.launch();
        }
        return true;
    }

    // ---- keyed actors

    /** Called when the current message has been stashed as this element. */
    static void stashed(Cell cell, Object element) {
        var passivation = ifAny(cell);
        if (passivation != null && passivation.messages == 1 && cell.isKeyed()) {
            cell.ensureStash().markOpener(element);
            var environment = cell.environment();
            passivation.isLastAttempt = !cell.isDurableAnd(DurableLifecycle::hasState)
                    || environment
                            .stalledStops()
                            .take(cell.path(), environment.clock().nanoTime());
        }
    }

    /**
     * Ends the stop of a keyed actor, whose queued and unstashed messages go to its next incarnation. A clustered cell
     * forwards them to its name, and a local cell keeps them by being passivated at the end of the batch.
     */
    static void stopKeyed(Cell cell) {
        if (cell.outlivesStop()) {
            cell.cold().isKeyedStop = true;
            cell.enter(CellState.PASSIVATING);
            return;
        }
        endInstance(cell);
        if (!hasFailedOutsideHandler(cell)) {
            cell.cold().forwarding = (ForwardingAddress) cell.target();
        }
        Lifecycle.terminate(cell);
    }

    private static void endIncarnation(Cell cell) {
        var cold = cell.cold();
        endInstance(cell);
        if (hasFailedOutsideHandler(cell)) {
            cell.rejectAll();
        }
        DeathWatch.terminate(cell);
        if (cold.leavesTombstone || cell.isDurableAnd(DurableLifecycle::isDeleted)) {
            Dormancy.decideAgain(cell);
        }
    }

    /**
     * Rejects the messages that are still stashed, and the notices of the instance's watches. It also rejects an unhandled
     * message for which this incarnation was started, because that would start new ones forever. The same goes for the
     * unstashed messages if they {@link #wouldRepeat} this incarnation.
     */
    private static void endInstance(Cell cell) {
        var stash = cell.ensureStash();
        var starter = stash.takeStarter();
        if (starter != null) {
            cell.reject(starter);
        }
        boolean wouldRepeat = wouldRepeat(cell);
        var unstashed = stash.takeUnstashed();
        Lifecycle.reset(cell);
        stash.takeUnstashed().forEach(cell::reject);
        for (var each : unstashed) {
            if (each instanceof DeathWatch.Notice || (wouldRepeat && !(each instanceof StashPlace.Stored))) {
                cell.reject(each);
            } else {
                StashPlace.keepForNextInstance(stash, each, cell.outlivesStop());
            }
        }
    }

    /**
     * Whether the instance never got past its first message, and the next one would fare no better. An actor with a state gets a
     * second attempt, because it may have changed that state to accept the message.
     */
    private static boolean wouldRepeat(Cell cell) {
        var passivation = ifAny(cell);
        if (passivation == null || !cell.ensureStash().takeIsOpenerUnstashed()) {
            return false;
        } else if (!passivation.isLastAttempt) {
            var environment = cell.environment();
            environment.stalledStops().add(cell.path(), environment.clock().nanoTime());
        }
        return passivation.isLastAttempt;
    }

    /** Such an actor may be unable to start, in which case its queued messages would activate it forever. */
    private static boolean hasFailedOutsideHandler(Cell cell) {
        var failure = Supervisor.lastFailure(cell);
        return failure != null && failure.message() == null;
    }
}
