package dev.casty.runtime.cell;

import dev.casty.SystemEvent;
import dev.casty.runtime.actor.durability.DurableLifecycle;
import dev.casty.runtime.actor.durability.Hook;
import dev.casty.runtime.actor.host.ForwardingAddress;
import dev.casty.runtime.actor.host.StateMergeRequest;
import dev.casty.runtime.actor.jfr.JfrEvents;
import dev.casty.runtime.actor.supervision.ActorFailure;
import dev.casty.runtime.actor.supervision.CellState;
import dev.casty.runtime.actor.turn.Input;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Starts and stops an actor's instances, and runs their hooks. A stop has four steps: the children stop, {@code OnStop}
 * runs, the last changes are committed, and the name is released. {@link CellState} shows all transitions.
 */
final class Lifecycle {
    private Lifecycle() {}

    // ---- starting

    /** Connects the cell to its journal, if the actor is durable or its ownership is recorded there. */
    static void attachDurability(Cell cell) {
        var durability = cell.environment().durabilityFor(cell);
        if (durability != null) {
            cell.cold().durability = durability;
        }
    }

    /** Starts the first instance of an activation. */
    static void activate(Cell cell) {
        cell.enterHook();
        try {
            if (cell.hasCold() && cell.cold().isDiscarded) {
                stop(cell);
            } else {
                start(cell, null);
            }
        } finally {
            if (cell.hasCold()) {
                cell.cold().startMark = null;
            }
            cell.leaveHook();
        }
    }

    /** Creates an instance, recovers its state, and runs {@code OnStart}, or {@code PostRestart} after a restart. */
    static void start(Cell cell, Supervisor.@Nullable Restart restart) {
        cell.enter(CellState.STARTING);
        try {
            var instance = cell.hasCold() ? createUnlessDormant(cell, restart != null) : create(cell);
            if (instance == null) {
                cell.enter(CellState.RUNNING);
                Dormancy.start(cell);
                return;
            }
            // Only now, so that no hook can save or send the fields of an instance whose recovery failed.
            cell.instance(instance);
            if (!cell.type().limits().isEmpty()) {
                var _ = cell.cold(); // only a cell with cold fields checks whether a message bypasses a limit
            }
            run(cell, () -> {
                if (restart == null) {
                    cell.type().start(instance, cell.context());
                } else {
                    cell.type().postRestart(instance, restart.failure().cause(), cell.context());
                }
            });
        } catch (Throwable e) {
            Supervisor.fail(cell, e);
            return;
        }
        cell.enter(CellState.RUNNING);
        cell.environment().listeners().actorStarted(cell);
        if (cell.hasCold()) {
            var cold = cell.cold();
            if (cold.passivation != null) {
                cold.passivation.startTimer();
            }
            if (cold.reactivation != null && cell.isKeyed()) {
                cold.reactivation = null; // No spawn replaces a keyed actor, so it has nothing left to decide.
            }
            Supervisor.clearFailure(cell);
            cell.ifDurable(DurableLifecycle::startEffects);
        }
        Residency.started(cell);
        if (restart != null && restart.isReported()) {
            var cause = restart.failure().cause();
            JfrEvents.restarted(cell.path(), cause);
            cell.publish(new SystemEvent.ActorRestarted(cell.path(), cause, restart.count()));
        }
    }

    static Object create(Cell cell) throws Throwable {
        return Objects.requireNonNull(cell.factory().create(cell.environment().provisions()), "instance");
    }

    private static @Nullable Object createUnlessDormant(Cell cell, boolean isRestart) throws Throwable {
        if (cell.durability() != null) {
            return cell.durable().lifecycle().recover(isRestart);
        }
        return Dormancy.staysDormant(cell, null) ? null : create(cell);
    }

    // ---- running user code

    /** Runs a hook or a callback, as a turn if the actor is durable. */
    static void run(Cell cell, Hook body) throws Throwable {
        if (!cell.hasCold() || cell.durability() == null) {
            body.run();
        } else {
            cell.durable().lifecycle().run(body);
        }
    }

    static void runStopHook(Cell cell, Object instance) {
        runLastHook(cell, "@OnStop", () -> cell.type().stop(instance, cell.context()));
    }

    static void runRestartHook(Cell cell, Object instance, ActorFailure failure) {
        runLastHook(
                cell,
                "@PreRestart",
                () -> cell.type().preRestart(instance, failure.cause(), failure.message(), cell.context()));
    }

    /** Runs an instance's last hook, whose failure is only reported. A {@link VirtualMachineError} is rethrown as well. */
    private static void runLastHook(Cell cell, String hook, Hook body) {
        if (cell.hasDurableState()) {
            cell.durable().lifecycle().runLast(() -> runAndReport(cell, hook, body));
        } else {
            runAndReport(cell, hook, body);
        }
    }

    private static void runAndReport(Cell cell, String hook, Hook body) {
        try {
            run(cell, body);
        } catch (Throwable e) {
            cell.ifDurable(state -> state.fail(e));
            cell.publish(new SystemEvent.HookFailed(cell.path(), hook, e));
            if (e instanceof VirtualMachineError error) {
                throw error;
            }
        }
    }

    /** Merges a diverged version of the state into the current instance. An exception fails the actor. */
    static void mergeState(Cell cell, StateMergeRequest versions) {
        cell.enterHook();
        try {
            cell.durable().lifecycle().merge(versions);
        } catch (Throwable e) {
            versions.done(e);
            Supervisor.fail(cell, e);
        } finally {
            cell.leaveHook();
        }
    }

    // ---- stopping

    /** Begins the stop. Must not be called while a handler is running. */
    static void stop(Cell cell) {
        if (cell.isStopping()) {
            return;
        }
        cell.enter(CellState.STOPPING);
        Supervisor.cancelRestart(cell);
        if (Children.stopAll(cell)) {
            stopInstance(cell);
        }
    }

    static void shutDown(Cell cell) {
        UnfinishedWork.beforeShutdown(cell);
        stop(cell);
    }

    static void retire(Cell cell, ForwardingAddress forwarding) {
        if (!cell.isStopped()) {
            UnfinishedWork.beforeMove(cell, forwarding);
            var stashed = cell.cold().stashedAsks;
            if (stashed != null) {
                stashed.refuse();
            }
            cell.cold().hasMoved |= !cell.isStopping() && (cell.isKeyed() || !Dormancy.isDormant(cell));
            cell.cold().forwarding = forwarding;
            if (forwarding instanceof Dormancy.Replacement) {
                cell.cold().passivated = true;
            }
            stop(cell);
        }
    }

    /** Continues a stop or a restart once the last child has stopped. */
    private static void childStopped(Cell cell, Cell child) {
        var children = Children.of(cell);
        children.remove(child);
        if (!children.isEmpty()) {
            return;
        }
        LifecycleWaits.childrenStopped(cell);
        if (cell.is(CellState.RESTARTING)) {
            Supervisor.of(cell).discardInstance();
        } else if (cell.is(CellState.STOPPING)) {
            stopInstance(cell);
        }
    }

    /** Runs {@code OnStop} for a stop or a passivation. The actor has no children at this point. */
    static void stopInstance(Cell cell) {
        var durable = cell.durability();
        try {
            var instance = cell.instanceIfAny();
            if (durable != null) {
                durable.lifecycle().stopInstance();
            } else if (instance != null) {
                runStopHook(cell, instance);
            }
        } finally {
            cell.instance(null); // so that the hook runs only once if a passivating actor is also stopped
            if (!cell.isDurableAnd(DurableLifecycle::deferStop)) {
                terminateUnlessPassivating(cell);
            }
        }
    }

    /** Processes the results of journal writes, and completes a stop that was waiting for them. */
    static void journalSettled(Cell cell) {
        if (cell.isDurableAnd(DurableLifecycle::settle)) {
            terminateUnlessPassivating(cell);
        }
    }

    /** Passivation is completed at the end of the batch instead. */
    private static void terminateUnlessPassivating(Cell cell) {
        if (cell.is(CellState.PASSIVATING)) {
            return;
        }
        if (cell.isKeyed() && cell.cold().forwarding == null) {
            Passivation.stopKeyed(cell);
        } else {
            terminate(cell);
        }
    }

    /** Enters {@code STOPPED}, notifies the parent and the watchers, and launches the successor. */
    static void terminate(Cell cell) {
        cell.instance(null);
        reset(cell);
        cell.enter(CellState.STOPPED);
        cell.environment().listeners().actorStopped(cell, cell.hasPassivated());
        cell.ifDurable(DurableLifecycle::stopped);
        var parent = cell.parent();
        if (parent == null) {
            cell.environment().stopped(cell);
        } else {
            parent.runBetweenMessages(() -> childStopped(parent, cell));
        }
        var cold = cell.coldIfAny();
        if (cold == null) {
            return;
        }
        Residency.end(cell);
        // After the parent, so that a parent that watches its child has removed it before the notification arrives.
        DeathWatch.terminate(cell);
        if (cold.passivation != null) {
            cold.passivation.cancelTimer();
        }
        var successor = cold.successor;
        if (successor != null) {
            cold.successor = null; // otherwise an old ref would retain every later incarnation
            launchSuccessor(successor);
        }
    }

    static void launchAfterStop(Cell predecessor, Cell successor) {
        if (predecessor.isStopped()) {
            launchSuccessor(successor);
        } else {
            predecessor.cold().successor = successor;
        }
    }

    private static void launchSuccessor(Cell successor) {
        LifecycleWaits.predecessorStopped(successor);
        successor.launch();
    }

    /** Clears the behaviors, unstashes all messages and cancels the timers of an ended instance. Watches remain. */
    static void reset(Cell cell) {
        cell.behaviorStack(null);
        var cold = cell.coldIfAny();
        if (cold == null) {
            return;
        }
        if (cold.stash != null) {
            // Timers end with their instance, and the next instance gets its effects from the state.
            cold.stash.removeIf(each -> each instanceof Input input && input.endsWithInstance());
            cold.stash.unstashAll();
        }
        cell.ifDurable(DurableLifecycle::instanceEnded);
        if (cold.transientReceiver != null) {
            cold.transientReceiver.instanceEnded();
        }
        if (cold.timers != null && cell.type().durable()) {
            cold.timers.interruptAll();
        } else if (cold.timers != null) {
            cold.timers.cancelAll();
        }
        cancelReceiveTimeout(cold);
    }

    static void cancelReceiveTimeout(@Nullable ColdFields cold) {
        if (cold != null && cold.receiveTimeout != null) {
            cold.receiveTimeout.cancel();
            cold.receiveTimeout = null;
        }
    }
}
