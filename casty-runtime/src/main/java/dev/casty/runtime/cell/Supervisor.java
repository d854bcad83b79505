package dev.casty.runtime.cell;

import dev.casty.Directive;
import dev.casty.Supervision;
import dev.casty.SystemEvent;
import dev.casty.annotation.MultiChildStrategy;
import dev.casty.journal.JournalException;
import dev.casty.journal.JournalFullException;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.runtime.actor.durability.DurableLifecycle;
import dev.casty.runtime.actor.event.RepeatedFailure;
import dev.casty.runtime.actor.host.SequenceConflictException;
import dev.casty.runtime.actor.host.StateLostException;
import dev.casty.runtime.actor.subscription.EventAttempts;
import dev.casty.runtime.actor.supervision.ActorFailure;
import dev.casty.runtime.actor.supervision.CellState;
import dev.casty.runtime.actor.supervision.EffectRestarts;
import dev.casty.runtime.actor.supervision.FailureHistory;
import dev.casty.runtime.actor.supervision.SupervisionDecision;
import dev.casty.saga.GetResult;
import dev.casty.spi.OutdatedInstanceException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Applies the supervision policy when an actor fails: it restarts the actor, stops it, or escalates the failure.
 *
 * <p>The actor's own policy normally decides. If the parent has an {@code @OnChildFailure} hook or restarts siblings
 * together, or if the policy escalates, the actor waits in {@code FAILED} for the parent's verdict. A parent that takes
 * no part in the decision therefore never delays a restart, even while it is blocked.
 */
final class Supervisor {
    /** Paces the unlimited restarts while the journal is blocked, since the start hook itself may write. */
    static final long BLOCKED_JOURNAL_DELAY_NANOS = 100_000_000;

    /** A child that hangs, or that waits for its parent, must not keep the parent from restarting. */
    private static final long MAX_CHILD_DRAIN_NANOS = 10_000_000_000L;

    private final Cell cell;
    private final FailureHistory history = new FailureHistory();
    private @Nullable Restart restart;
    /** Null until an effect has restarted an actor whose later attempts can be rolled back in place. */
    private @Nullable EffectRestarts effectRestarts;
    /** Null until the actor subscribes to events. */
    private @Nullable EventAttempts eventAttempts;

    /** The failure that the actor has not recovered from. Also read by threads that ask the stopped actor. */
    private volatile @Nullable ActorFailure lastFailure;

    /**
     * A restart in progress.
     *
     * @param count the number of recent restarts, or 0 if this restart doesn't count toward the limit
     * @param isReported false if the restart only replaces an instance after a refusal, which is not a failure
     */
    record Restart(ActorFailure failure, long delayNanos, int count, boolean isReported) {
        Restart(ActorFailure failure, long delayNanos, int count) {
            this(failure, delayNanos, count, true);
        }
    }

    private Supervisor(Cell cell) {
        this.cell = cell;
    }

    /** Returns the cell's supervisor, creating it on first use. */
    static Supervisor of(Cell cell) {
        var supervisor = ifAny(cell);
        if (supervisor == null) {
            supervisor = new Supervisor(cell);
            cell.cold().supervisor = supervisor;
        }
        return supervisor;
    }

    private static @Nullable Supervisor ifAny(Cell cell) {
        var cold = cell.coldIfAny();
        return cold == null ? null : cold.supervisor;
    }

    /** Thread-safe. */
    static @Nullable ActorFailure lastFailure(Cell cell) {
        var supervisor = ifAny(cell);
        return supervisor == null ? null : supervisor.lastFailure;
    }

    /** Whether the actor has failed and its parent decides what follows. Called between two batches. */
    static boolean awaitsVerdict(Cell cell) {
        var failure = lastFailure(cell);
        return cell.is(CellState.FAILED) && failure != null && !(failure.cause() instanceof StateLostException);
    }

    static void clearFailure(Cell cell) {
        var supervisor = ifAny(cell);
        if (supervisor != null) {
            supervisor.lastFailure = null;
        }
    }

    // ---- failures

    /** Handles a failure that occurred outside a message handler. */
    static void fail(Cell cell, Throwable cause) {
        of(cell).fail(new ActorFailure(cause, null));
    }

    /** Handles a failure. A {@link VirtualMachineError} is rethrown afterward, for the thread's handler. */
    void fail(ActorFailure failure) {
        var cause = failure.cause();
        boolean isStarting = cell.is(CellState.STARTING);
        lastFailure = failure;
        cell.ifDurable(state -> state.fail(cause));
        cell.ifDurable(DurableLifecycle::guardReplies);
        cell.enter(CellState.FAILED);
        if (cause instanceof StateLostException) {
            stateLost(failure);
            return;
        }
        report(failure, isStarting);
        decide(failure);
        if (cause instanceof VirtualMachineError error) {
            throw error;
        }
    }

    void report(ActorFailure failure, boolean isStarting) {
        var event = new SystemEvent.ActorFailed(cell.path(), failure.cause(), failure.message());
        var actorClass = cell.type().actorClass();
        var events = cell.events();
        if (isJournalBlocked(failure)) {
            events.publishRepeated(event, actorClass, RepeatedFailure.JOURNAL);
        } else if (isStarting) {
            cell.environment().listeners().startFailures().add(cell.path(), actorClass);
            events.publishRepeated(event, actorClass, RepeatedFailure.START);
        } else if (failure.isOfEffect()) {
            events.publishRepeated(event, actorClass, RepeatedFailure.ATTEMPT);
        } else {
            cell.publish(event);
        }
    }

    /**
     * Another version has replaced the state that the actor read. Only its parent can create a child on another node,
     * so a child keeps its messages and restarts to read again. If that fails too, the parent's state is also lost.
     */
    private void stateLost(ActorFailure failure) {
        cell.ifDurable(DurableLifecycle::stateLost);
        if (cell.parent() != null && cell.instanceIfAny() != null) {
            beginRestart(new Restart(failure, 0, 0));
        } else {
            cell.environment().host().ownershipLost(cell);
        }
    }

    /**
     * Handles a change that the journal did not write. An actor that isn't running will recover or stop anyway, but the
     * event is still published, because nothing else reports the loss of a message that was sent rather than asked.
     */
    static void writeFailed(Cell cell, JournalException cause) {
        var reported = lastFailure(cell);
        if (cell.isRunning()) {
            fail(cell, cause);
        } else if (!(cause instanceof StateLostException) && (reported == null || reported.cause() != cause)) {
            of(cell).report(new ActorFailure(cause, null), false);
        }
    }

    // ---- the actor's own decision

    private void decide(ActorFailure failure) {
        var environment = cell.environment();
        var own = stopIfUnreadable(history.decide(policy(failure), now(), environment.random()));
        var parent = cell.parent();
        if (parent != null
                && !cell.isPlaceholder()
                && (decidesForChildren(parent) || own instanceof SupervisionDecision.Escalate)) {
            var ifRestarted = stopIfUnreadable(history.restart(policy(failure), now(), environment.random()));
            parent.runWithLease(() -> childFailed(parent, cell, failure, own, ifRestarted));
        } else {
            apply(failure, own);
        }
    }

    private static boolean decidesForChildren(Cell parent) {
        return parent.type().decidesChildFailures()
                || parent.plan().supervision().children() != MultiChildStrategy.ONE_FOR_ONE;
    }

    static boolean restartsWithSiblings(Cell child) {
        var parent = child.parent();
        return parent != null && parent.plan().supervision().children() != MultiChildStrategy.ONE_FOR_ONE;
    }

    /** The restart limit applies neither to a blocked journal nor to messages that have their own retry limit. */
    private Supervision policy(ActorFailure failure) {
        var declared = cell.plan().supervision();
        return isJournalBlocked(failure) || failure.isRetried() ? declared.maxRestarts(Integer.MAX_VALUE) : declared;
    }

    private static boolean isJournalBlocked(ActorFailure failure) {
        return failure.cause() instanceof SequenceConflictException
                || failure.cause() instanceof JournalFullException
                || failure.cause() instanceof JournalUnavailableException;
    }

    private SupervisionDecision stopIfUnreadable(SupervisionDecision decision) {
        return decision instanceof SupervisionDecision.Restart && cell.isDurableAnd(DurableLifecycle::isUnreadable)
                ? new SupervisionDecision.Stop("its state can't be read, and a restart would not change that")
                : decision;
    }

    private long now() {
        return cell.environment().clock().nanoTime();
    }

    /** Carries out a decision, unless the failure that it concerns has been superseded. */
    void apply(ActorFailure failure, SupervisionDecision decision) {
        if (!cell.is(CellState.FAILED) || lastFailure != failure) {
            return;
        }
        switch (decision) {
            case SupervisionDecision.Restart(long delayNanos) -> {
                noteFailingEffect(failure);
                beginRestart(countRestart(failure, delayNanos));
            }
            case SupervisionDecision.Stop(String reason) -> giveUp(failure, reason);
            case SupervisionDecision.Escalate() -> giveUp(failure, "its failure was escalated, but it has no parent");
        }
    }

    private void giveUp(ActorFailure failure, String reason) {
        cell.publish(new SystemEvent.ActorGaveUp(cell.path(), failure.cause(), reason));
        UnfinishedWork.beforeStop(cell, "is being stopped after a failure");
        Lifecycle.stop(cell);
    }

    // ---- a parent's decision for its child

    /**
     * Decides on the parent's thread, and sends the verdict to the affected children.
     *
     * @param own the decision of the child's own policy
     * @param ifRestarted the decision that applies if the parent chooses a restart
     */
    private static void childFailed(
            Cell parent, Cell child, ActorFailure failure, SupervisionDecision own, SupervisionDecision ifRestarted) {
        var cause = failure.cause();
        // If the parent isn't running, its own stop or failure stops the children.
        if (!parent.isRunning() || !Children.of(parent).contains(child)) {
            return;
        }
        Directive directive;
        try {
            directive = runChildFailureHook(parent, child, cause);
        } catch (Throwable e) {
            fail(parent, e);
            return;
        }
        var decision = switch (directive) {
            case null -> own;
            case RESTART -> ifRestarted;
            case STOP -> new SupervisionDecision.Stop("its parent decided to stop it");
            case ESCALATE -> new SupervisionDecision.Escalate();
        };
        var verdict = new SystemMessage.Verdict(failure, decision);
        switch (decision) {
            case SupervisionDecision.Restart(long delayNanos) -> {
                var strategy = parent.plan().supervision().children();
                for (var each : Children.of(parent).affectedBy(child, strategy)) {
                    each.tellSystem(each == child ? verdict : new SystemMessage.RestartWithSibling(cause, delayNanos));
                }
            }
            case SupervisionDecision.Stop _ -> child.tellSystem(verdict);
            case SupervisionDecision.Escalate() -> fail(parent, cause);
        }
    }

    /** Returns null if the parent leaves the decision to the child's own policy. */
    private static @Nullable Directive runChildFailureHook(Cell parent, Cell child, Throwable cause) throws Throwable {
        var instance = parent.instance();
        var directive = new AtomicReference<@Nullable Directive>();
        Lifecycle.run(
                parent, () -> directive.set(parent.type().childFailed(instance, child.ref(), cause, parent.context())));
        return directive.get();
    }

    // ---- failing effects

    /** Returns whether any instance of this cell has subscribed to events. */
    static boolean hasSubscribed(Cell cell) {
        var supervisor = ifAny(cell);
        return supervisor != null && supervisor.eventAttempts != null;
    }

    EventAttempts eventAttempts() {
        if (eventAttempts == null) {
            eventAttempts = new EventAttempts();
        }
        return eventAttempts;
    }

    /** A parent's hook decides about every failure, and derived fields need a new instance. */
    private void noteFailingEffect(ActorFailure failure) {
        var parent = cell.parent();
        if (failure.isOfEffect()
                && cell.hasDurableState()
                && !cell.type().mayHoldDerivedState()
                && (parent == null || !parent.type().decidesChildFailures())) {
            effectRestarts = effectRestarts == null ? new EffectRestarts() : effectRestarts;
            effectRestarts.restarted(failure.effectId(), now());
        }
    }

    static boolean hasFailingEffects(Cell cell) {
        var supervisor = ifAny(cell);
        return supervisor != null && supervisor.effectRestarts != null;
    }

    /** Whether an instance stays after this failure of an effect, because a restart would end other work. */
    static boolean skipsRestart(Cell cell, String effectId) {
        var supervisor = ifAny(cell);
        return supervisor != null
                && supervisor.effectRestarts != null
                && !effectId.isEmpty()
                && !supervisor.effectRestarts.needsRestart(effectId, supervisor.now());
    }

    // ---- restarting

    private Restart countRestart(ActorFailure failure, long delayNanos) {
        if (isJournalBlocked(failure)) {
            // Not counted, or no restarts would be left when the journal recovers.
            return new Restart(failure, Math.max(delayNanos, BLOCKED_JOURNAL_DELAY_NANOS), 0);
        }
        if (failure.isOfEffect() && cell.type().durable()) {
            // The message has a backoff of its own. It may fail forever, and must not keep the others waiting.
            return new Restart(failure, 0, 0);
        }
        int count = failure.isRetried() ? 0 : history.restarted(policy(failure), now(), delayNanos);
        return new Restart(failure, delayNanos, count);
    }

    void restartWithSibling(SystemMessage.RestartWithSibling order) {
        if (cell.isRunning() || cell.is(CellState.FAILED)) {
            beginRestart(new Restart(new ActorFailure(order.cause(), null), order.delayNanos(), 0));
        }
    }

    /** Restarts the actor for an operator, or ends its backoff. Returns false if it can do neither now. */
    boolean restartNow() {
        if (cell.is(CellState.BACKING_OFF) && restart != null) {
            cell.tellSystem(new SystemMessage.BackoffOver(restart.failure()));
            return true;
        } else if (!cell.isRunning() || cell.instanceIfAny() == null) {
            return false;
        }
        var cause = new IllegalStateException("an operator has asked for a restart");
        beginRestart(new Restart(new ActorFailure(cause, null), 0, 0));
        return true;
    }

    /** Restarts the actor after a rollback that has left its instance stale, whatever its policy is. */
    void replaceStaleInstance(Throwable cause) {
        if (cell.isRunning()) {
            UnfinishedWork.beforeReplacement(cell);
            cell.ifDurable(DurableLifecycle::guardReplies);
            beginRestart(new Restart(new ActorFailure(cause, cell.current()), 0, 0, false));
        }
    }

    /**
     * Restarts an actor whose state another process has changed, whatever its policy is. Nothing has failed, so its
     * children first handle the messages that they have.
     */
    void replaceOutdatedInstance() {
        var cold = cell.cold();
        cold.outdatedInstances++;
        cold.continuations = 0;
        var owed = cold.owedReplies;
        if (owed != null) {
            // The other process can't answer these, and they are known to change nothing.
            owed.take(each -> each.message() instanceof GetResult).forEach(cell::enqueue);
        }
        if (cell.instanceIfAny() == null) {
            Lifecycle.reset(cell);
            Lifecycle.start(cell, null);
            return;
        }
        cell.ifDurable(DurableLifecycle::guardReplies);
        var cause = new OutdatedInstanceException();
        var next = new Restart(new ActorFailure(cause, null), 0, 0, false);
        if (Children.list(cell).isEmpty()) {
            beginRestart(next);
            return;
        }
        cell.enter(CellState.RESTARTING);
        restart = next;
        var isBegun = new AtomicBoolean();
        Runnable begin = () -> {
            if (isBegun.compareAndSet(false, true)) {
                cell.runBetweenMessages(() -> {
                    if (cell.is(CellState.RESTARTING) && restart == next) {
                        beginRestart(next);
                    }
                });
            }
        };
        cell.environment().scheduler().schedule(MAX_CHILD_DRAIN_NANOS, begin);
        cell.environment().drain(Children.list(cell), begin);
    }

    private void beginRestart(Restart next) {
        UnfinishedWork.beforeRestart(cell);
        cell.enter(CellState.RESTARTING);
        restart = next;
        // The next instance must not be notified about the children of this one.
        Children.list(cell).forEach(child -> DeathWatch.forget(cell, child));
        if (Children.stopAll(cell)) {
            discardInstance();
        }
    }

    /** Runs {@code PreRestart} and begins the backoff. The actor has no children at this point. */
    void discardInstance() {
        var current = Objects.requireNonNull(restart, "restart");
        var instance = cell.instanceIfAny();
        try {
            if (instance != null) {
                Lifecycle.runRestartHook(cell, instance, current.failure());
            }
        } finally {
            backOff(current);
        }
    }

    private void backOff(Restart current) {
        cell.instance(null);
        Lifecycle.reset(cell);
        cell.enter(CellState.BACKING_OFF);
        var over = new SystemMessage.BackoffOver(current.failure());
        if (current.delayNanos() > 0) {
            cell.environment().scheduler().schedule(current.delayNanos(), () -> cell.tellSystem(over));
        } else {
            // Not a direct call: a constructor that always throws would overflow the stack and monopolize the worker.
            cell.tellSystem(over);
        }
    }

    static void backoffOver(Cell cell, ActorFailure failure) {
        var supervisor = of(cell);
        var current = supervisor.restart;
        if (cell.is(CellState.BACKING_OFF) && current != null && current.failure() == failure) {
            supervisor.restart = null;
            Lifecycle.start(cell, current);
        }
    }

    /** Completes a pending restart that has no backoff, without waiting for its system message. Returns whether there was one. */
    static boolean restartIfDue(Cell cell) {
        var supervisor = ifAny(cell);
        var current = supervisor == null ? null : supervisor.restart;
        if (current == null || current.delayNanos() > 0 || !cell.is(CellState.BACKING_OFF)) {
            return false;
        }
        backoffOver(cell, current.failure());
        return true;
    }

    static void cancelRestart(Cell cell) {
        var supervisor = ifAny(cell);
        if (supervisor != null) {
            supervisor.restart = null;
        }
    }
}
