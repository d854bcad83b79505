package dev.casty.runtime.cell;

import dev.casty.SystemEvent;
import dev.casty.journal.JournalException;
import dev.casty.runtime.actor.host.Barrier;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.storage.tenure.Tenure;
import dev.casty.saga.GetResult;
import dev.casty.spi.OutdatedInstanceException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Keeps the durable actors of one system current while it takes turns at the journal with another process.
 *
 * <p>An actor compares its state with the journal before it handles a message. Callers and readers that already wait for
 * it send none, so a sweep sends a barrier on their behalf after each tenure. The sweep is thread-safe, and the static
 * methods run on the actor's thread.
 */
public final class Revalidation {
    /** Leaves the other process time to do what the callers wait for. */
    private static final long SWEEP_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final Environment environment;
    private final Set<Cell> awaited = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isSweepScheduled = new AtomicBoolean();

    public Revalidation(Environment environment) {
        this.environment = environment;
    }

    /**
     * Waits until this process has the journal, and returns whether the actor may handle an element of its mailbox. If not,
     * it restarts, and the element stays first in line.
     */
    static boolean admits(Cell cell, Object element) {
        var persistence = cell.persistence();
        JournalException failure = null;
        try {
            if (persistence == null || persistence.recovery().revalidate()) {
                return true;
            }
        } catch (JournalException e) {
            failure = e;
        }
        cell.ensureStash().putBack(element);
        var cause = failure;
        cell.inHook(cause == null ? () -> replaceInstance(cell) : () -> Supervisor.writeFailed(cell, cause));
        return false;
    }

    /** Restarts a running actor whose state another process has changed. */
    static void replaceInstance(Cell cell) {
        cell.cold().outdatedInstances++;
        CellEffects.close(cell, true);
        cell.environment().effects().eventWatches().end(cell.path());
        var owed = cell.cold().owedReplies;
        if (owed != null) {
            // The other process can't answer these, and unlike an application's messages they are known to change
            // nothing.
            owed.take(each -> each.message() instanceof GetResult).forEach(cell::enqueue);
        }
        Supervisor.of(cell).replaceOutdatedInstance();
    }

    /**
     * Returns whether a stopping actor's fields are current enough for its stop hook. If not, that hook is left to the
     * process that has changed them, and the object gets {@code PreRestart} instead, so that it can release its resources.
     */
    static boolean mayRunStopHook(Cell cell) {
        var persistence = cell.persistence();
        var instance = cell.instanceIfAny();
        if (persistence == null
                || !persistence.recovery().takesTurns()
                || instance == null
                || !cell.type().hasStopHook()) {
            return true;
        }
        try {
            if (persistence.recovery().revalidate()) {
                return true;
            }
        } catch (JournalException e) {
            cell.publish(new SystemEvent.HookFailed(cell.path(), "@OnStop", e));
            cell.turn().abandonInstance();
        }
        Lifecycle.runLastHook(
                cell,
                "@PreRestart",
                () -> cell.type().preRestart(instance, new OutdatedInstanceException(), null, cell.context()));
        return false;
    }

    /** Keeps the actor pinned until it has handled what a callback has sent to it, which is usually the result. */
    static void afterContinuation(Cell cell) {
        var persistence = cell.persistence();
        if (persistence == null || !persistence.recovery().takesTurns()) {
            return;
        }
        var cold = cell.cold();
        cold.finishingContinuations++;
        // Another thread only reaches the barrier after this activation has ended.
        Runnable finish = () -> cell.enqueue(new Barrier(() -> cold.finishingContinuations--));
        cell.afterOwnCommit(DeferredEffect.of(finish, (reason, cause) -> finish.run()));
    }

    static void requestIfInDoubt(Cell cell) {
        var persistence = cell.persistence();
        if (persistence != null && persistence.recovery().isInDoubt() && cell.isRunning() && !cell.hasMessages()) {
            request(cell);
        }
    }

    private static void request(Cell cell) {
        cell.enqueue(new Barrier(() -> {}));
    }

    /** Ends an actor's turn at the journal, and notes whether anything waits for it. */
    void afterTurn(Cell cell) {
        var persistence = cell.turn().persistence();
        persistence.recovery().endTurn(cell.isRunning() ? pinOf(cell) : Tenure.Pin.NONE);
        if (!cell.isRunning() || !isAwaited(cell)) {
            awaited.remove(cell);
            return;
        }
        awaited.add(cell);
        if (persistence.recovery().isInDoubt()) {
            sweepSoon(); // the turn has outlasted its tenure, and may have missed that sweep
        }
    }

    private static boolean isAwaited(Cell cell) {
        return UnfinishedWork.has(cell, Work.CALLBACK)
                || UnfinishedWork.has(cell, Work.OWED_REPLY)
                || UnfinishedWork.has(cell, Work.STASHED)
                || UnfinishedWork.has(cell, Work.EFFECT);
    }

    private static Tenure.Pin pinOf(Cell cell) {
        if (cell.cold().finishingContinuations > 0) {
            return Tenure.Pin.FINISHING_CALLBACK;
        }
        return UnfinishedWork.delays(cell, Departure.HANDOVER) ? Tenure.Pin.AWAITING_CALLBACK : Tenure.Pin.NONE;
    }

    /** Called when a tenure has ended. */
    public void sweepSoon() {
        if (isSweepScheduled.compareAndSet(false, true)) {
            environment.scheduler().schedule(SWEEP_DELAY_NANOS, this::sweep);
        }
    }

    private void sweep() {
        isSweepScheduled.set(false);
        environment.effects().eventWatches().endAll();
        for (var each : List.copyOf(awaited)) {
            if (awaited.remove(each)) {
                each.runInTurn(() -> requestIfInDoubt(each));
            }
        }
    }
}
