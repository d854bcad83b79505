package dev.casty.runtime.cell;

import dev.casty.journal.JournalException;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.runtime.actor.host.Barrier;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.supervision.ActorFailure;
import dev.casty.runtime.actor.supervision.CellState;
import dev.casty.runtime.actor.timer.ReceiveTimeout;
import dev.casty.runtime.actor.turn.Input;
import dev.casty.runtime.actor.work.Departure;
import dev.casty.runtime.actor.work.Work;
import dev.casty.runtime.durable.effects.ActorEffects;
import dev.casty.runtime.storage.tenure.Tenure;
import dev.casty.runtime.storage.tenure.Tenure.Pin;
import dev.casty.runtime.storage.tenure.TenureGuard;
import dev.casty.spi.SagaActor;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets one activation of a durable actor act only while its instance has the journal's lease. Messages, hooks and the tasks of its effects
 * all pass here. A cell has a gate only if several instances may share the journal. Confined to the actor's thread.
 *
 * <p>Without the lease, the activation is suspended: its messages stay in the mailbox, and its tasks wait here. When it resumes, it compares
 * its state with the journal, and restarts if another instance has changed its fields. A message always asks for the lease. A task doesn't if a newer
 * instance is in charge of the class, which continues the stored work as it would after a crash.
 */
final class LeaseGate {
    /** How often a suspended actor for which callers wait checks whether another instance has changed it. */
    private static final long WATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final DurableActor durable;
    private final Cell cell;
    private final TenureGuard guard;
    private final Queue<Runnable> tasks = new ArrayDeque<>(0);

    private volatile Stage stage = Stage.ACTIVE;
    private boolean isWanted;
    private boolean isWatching;

    /** Whether the actor has handled no message since its start. Two instances would otherwise keep outdating each other with a slow start hook. */
    private boolean hasJustStarted;

    /** The callbacks whose messages to their own actor may be unhandled. */
    private int finishingCallbacks;

    private enum Stage {
        ACTIVE,
        /** The fields are not known to be current, and tasks wait for the next start or the stop. */
        OUTDATED,
        CLOSED
    }

    LeaseGate(DurableActor durable, TenureGuard guard) {
        this.durable = durable;
        cell = durable.cell();
        this.guard = guard;
    }

    // ---- messages and tasks

    /** Returns whether the actor may handle the next element. If not, a system message resumes the cell. */
    boolean admits(Object element) {
        if (element instanceof ReceiveTimeout timeout && timeout.message() instanceof SystemMessage.Passivate) {
            return true;
        }
        isWanted = !tasks.isEmpty() || !guard.mayAct();
        if (!isWanted) {
            hasJustStarted = false;
            guard.tenure.resumed(guard);
        }
        return !isWanted;
    }

    /** Runs a task now, or when the activation resumes or ends. */
    static void run(@Nullable LeaseGate gate, boolean isForCaller, Runnable task) {
        if (gate == null || gate.stage == Stage.CLOSED) {
            task.run();
            return;
        }
        gate.tasks.add(task);
        if (gate.stage == Stage.ACTIVE && gate.guard.mayAct()) {
            gate.runTasks();
        } else {
            gate.isWanted |= isForCaller;
        }
    }

    private void runTasks() {
        for (var task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }

    /** Keeps other instances from the actor until it has handled what a callback has sent to it, which is usually the result. */
    void afterCallback() {
        finishingCallbacks++;
        // Another thread only reaches the barrier after this activation has ended.
        Runnable finish = () -> cell.enqueue(new Barrier(() -> finishingCallbacks--));
        cell.afterOwnCommit(DeferredEffect.of(finish, (reason, cause) -> finish.run()));
    }

    // ---- suspending and resuming

    /** Ends a batch, and arranges for the activation to resume if anything waits for it. */
    void afterBatch() {
        guard.leave(cell.isRunning() ? pin() : Pin.NONE);
        if (stage != Stage.ACTIVE) {
            guard.validated(Tenure.NONE); // so that nothing enters after the last batch
            return;
        } else if (isWanted || (!tasks.isEmpty() && !hasHandedOver())) {
            guard.request(() -> betweenMessages(this::resume));
            return;
        } else if (!tasks.isEmpty()) {
            durable.withEffects(ActorEffects::forgetFailures);
        }
        guard.tenure.resumed(guard);
        if (!isWatching && isAwaited()) {
            isWatching = true;
            var scheduler = cell.environment().scheduler();
            guard.tenure.whenOver(
                    guard.validIn(), guard, () -> scheduler.schedule(WATCH_NANOS, () -> betweenMessages(this::watch)));
        }
    }

    private Pin pin() {
        hasJustStarted &= cell.is(CellState.RUNNING) && (cell.hasMessages() || cell.hasUnstashed());
        if (finishingCallbacks > 0 || hasJustStarted) {
            return Pin.FINISHING;
        }
        return UnfinishedWork.delays(cell, Departure.HANDOVER) ? Pin.AWAITING_CALLBACK : Pin.NONE;
    }

    /** Whether the activation is suspended, and has left its effects to another instance. */
    boolean hasHandedOver() {
        return guard.tenure.isSuperseded(cell.type().stableName()) && !hasCaller() && !guard.mayContinue();
    }

    private boolean hasCaller() {
        var effects = durable.effectsIfAny();
        return UnfinishedWork.has(cell, Work.OWED_REPLY)
                || UnfinishedWork.has(cell, Work.CALLBACK)
                || (effects != null && effects.hasWaitingAttempts())
                || cell.is(CellState.THROTTLED);
    }

    /** Whether something that exists only in this process waits for a change, which another instance may make. */
    private boolean isAwaited() {
        return hasCaller()
                || (UnfinishedWork.has(cell, Work.STASHED)
                        && cell.ensureStash()
                                .elements()
                                .anyMatch(each -> !(each instanceof Input input && input.endsWithInstance())));
    }

    /** Whether a message or a task waits for the activation to resume, or may be able to continue if it does. */
    boolean hasWaiters() {
        return stage == Stage.ACTIVE
                && (isWanted || (guard.isInDoubt() && guard.tenure.others() != null && isAwaited()));
    }

    private void watch() {
        isWatching = false;
        if (!isAwaited() || !guard.isInDoubt()) {
            return;
        } else if (guard.tenure.current() != Tenure.NONE) {
            isWanted = true;
            return;
        }
        isWatching = true;
        var _ = durable.persistence()
                .recovery()
                .checkAsStored()
                .whenComplete((isAsStored, failure) -> betweenMessages(() -> {
                    isWatching = false;
                    isWanted |= failure == null && !isAsStored;
                }));
    }

    /** Thread-safe. A task would reactivate an actor that has been passivated. */
    private void betweenMessages(Runnable task) {
        if (stage != Stage.CLOSED) {
            cell.runBetweenMessages(task);
        }
    }

    private void resume() {
        try {
            long tenure = stage == Stage.ACTIVE ? enter() : Tenure.NONE;
            var parts = durable.partsIfAny();
            if (tenure != Tenure.NONE && revalidate(tenure, instanceToKeep())) {
                isWanted = false;
                if (durable.partsIfAny() != parts) {
                    endEffects();
                    CellEffects.clearStash(cell);
                    durable.startEffects();
                }
                runTasks();
            } else if (tenure != Tenure.NONE && cell.isRunning()) {
                Supervisor.of(cell).replaceOutdatedInstance();
            }
        } catch (JournalException e) {
            stage = Stage.OUTDATED;
            Supervisor.writeFailed(cell, e);
        }
    }

    /** A saga's decisions depend on its bookkeeping too. */
    private @Nullable Object instanceToKeep() {
        return cell.isRunning() && !(cell.instanceIfAny() instanceof SagaActor) ? cell.instanceIfAny() : null;
    }

    private long enter() {
        var lost = durable.persistence().ownership().lost();
        if (lost != null) {
            throw lost;
        }
        return guard.enter();
    }

    /** Returns whether the state is current. If not, everything that this activation has derived from it ends. */
    private boolean revalidate(long tenure, @Nullable Object instance) {
        if (tenure != guard.validIn() && !durable.persistence().recovery().revalidate(instance)) {
            stage = Stage.OUTDATED;
            endEffects();
            return false;
        }
        guard.validated(tenure);
        return true;
    }

    private void endEffects() {
        durable.closeEffects(false);
        cell.environment().effects().eventWatches().end(cell.path());
    }

    // ---- starting and stopping, which block because they can't be put off

    /** Returns {@link Tenure#NONE} if it has given up. */
    private long awaitLease(BooleanSupplier givesUp) {
        var thread = Thread.currentThread();
        var dispatcher = cell.environment().dispatcher();
        long tenure;
        while ((tenure = enter()) == Tenure.NONE && !givesUp.getAsBoolean()) {
            if (thread.isInterrupted()) {
                throw new JournalUnavailableException(
                        cell.path() + " was interrupted while it waited for the journal's lease", null);
            }
            guard.leave(Pin.NONE);
            guard.request(() -> dispatcher.unpark(thread));
            dispatcher.park(WATCH_NANOS);
        }
        return tenure;
    }

    /** Waits for the lease, and returns whether another instance may have written since the state was read. */
    boolean beforeStart() {
        long before = guard.validIn();
        try {
            long tenure = awaitLease(() -> false);
            revalidate(tenure, null);
            hasJustStarted = true;
            return tenure != before;
        } finally {
            stage = durable.persistence().ownership().lost() == null ? Stage.ACTIVE : Stage.OUTDATED;
        }
    }

    /**
     * Returns whether a stopping actor's fields are current. A suspended activation ends like a crashed one, without a last entry, unless a hook
     * or a reply depends on its fields, or a passivation has to store its spec.
     */
    boolean beforeStop() {
        if (stage == Stage.ACTIVE && !guard.mayAct()) {
            boolean needsState =
                    cell.type().hasStopHook() || durable.owesReplies() || (!cell.isKeyed() && !cell.isStopping());
            try {
                if (needsState && cell.instanceIfAny() != null && revalidateForStop()) {
                    return true;
                } else if (durable.persistence().isLoaded()) {
                    durable.persistence().awaitWrites();
                }
            } catch (JournalException e) {
                Supervisor.of(cell).report(new ActorFailure(e, null), false);
                durable.fail(e);
            }
            stage = Stage.OUTDATED;
        }
        if (stage == Stage.OUTDATED) {
            durable.persistence().recovery().unload();
        }
        return stage != Stage.OUTDATED;
    }

    /** The only instance runs its stop hooks during an outage too, as a process without a handover does. */
    private boolean revalidateForStop() {
        long tenure = awaitLease(() -> guard.tenure.isUncontested(guard.validIn())
                && durable.persistence().journal().obstacle().isPresent());
        return tenure == Tenure.NONE || revalidate(tenure, null);
    }

    /** Ends the activation. Its tasks run nonetheless, because they pass results on to callers and to its successor. */
    void close() {
        stage = Stage.CLOSED;
        guard.tenure.forget(guard);
        runTasks();
    }
}
