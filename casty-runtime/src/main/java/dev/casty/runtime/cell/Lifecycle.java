package dev.casty.runtime.cell;

import dev.casty.SystemEvent;
import dev.casty.journal.Entry;
import dev.casty.runtime.actor.event.ImplicitDefaultsLog;
import dev.casty.runtime.actor.host.ForwardingAddress;
import dev.casty.runtime.actor.host.StateMergeRequest;
import dev.casty.runtime.actor.jfr.JfrEvents;
import dev.casty.runtime.actor.supervision.CellState;
import dev.casty.runtime.actor.turn.Input;
import dev.casty.runtime.actor.turn.Policy;
import dev.casty.runtime.durable.EmptyStateType;
import dev.casty.runtime.durable.Persistence;
import dev.casty.runtime.durable.Turn;
import dev.casty.spi.OutdatedInstanceException;
import dev.casty.spi.StateType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Starts and stops an actor's instances, and runs their hooks. A stop has four steps: the children stop, {@code OnStop}
 * runs, the last changes are committed, and the name is released. {@link CellState} shows all transitions.
 */
final class Lifecycle {
    private Lifecycle() {}

    // ---- starting

    /** Connects the cell to its journal, if the actor is durable or its ownership is recorded there. */
    static void attachPersistence(Cell cell, @Nullable String name) {
        var environment = cell.environment();
        StateType<Object> state = null;
        if (cell.plan().durable()) {
            ImplicitDefaultsLog.check(cell.type());
            state = cell.type().state();
        } else if (name != null && cell.parent() == null && environment.host().isOwned(name)) {
            state = new EmptyStateType(cell.type().stableName());
        }
        var journal = state == null ? null : environment.journal(cell.path());
        if (state != null && journal != null) {
            var requests = cell.plan().durable() ? environment.requestStore() : null;
            var persistence = new Persistence(cell, journal, state, environment.dispatcher(), requests);
            cell.cold().turn = new Turn(cell, persistence);
            cell.cold().persistence = persistence;
            var guard = persistence.recovery().guard();
            cell.cold().gate = guard == null ? null : new LeaseGate(cell, persistence, guard);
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
            var persistence = cell.persistence();
            var gate = cell.gate();
            if (gate != null && gate.beforeStart() && restart != null) {
                Dormancy.decideAgain(cell);
            }
            var reactivation = cell.hasCold() ? cell.cold().reactivation : null;
            if (reactivation != null && reactivation.staysDormant(persistence)) {
                cell.enter(CellState.RUNNING);
                Dormancy.start(cell);
                return;
            }
            var instance = persistence == null ? create(cell) : persistence.instanceToRecover(() -> create(cell));
            recover(cell, instance);
            // Only now, so that no hook can save or send the fields of an instance whose recovery failed.
            cell.instance(instance);
            if (!cell.type().limits().isEmpty()) {
                var unused = cell.cold(); // only a cell with cold fields checks whether a message bypasses a limit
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
            CellEffects.start(cell);
        }
        Residency.started(cell);
        if (restart != null && restart.isReported()) {
            var cause = restart.failure().cause();
            JfrEvents.restarted(cell.path(), cause);
            cell.publish(new SystemEvent.ActorRestarted(cell.path(), cause, restart.count()));
        }
    }

    static Object create(Cell cell) throws Throwable {
        return cell.factory().create(cell.environment().provisions());
    }

    private static void recover(Cell cell, Object instance) {
        var persistence = cell.persistence();
        if (persistence != null) {
            cell.turn().recover(instance);
            StoredSpecs.update(cell, persistence);
            Residency.recovered(cell, persistence);
        }
    }

    /** Implements {@link TurnHost#reload}. The stored effects start again as after a restart, but the instance's work continues. */
    static void reload(Cell cell, Throwable cause) {
        try {
            var instance = cell.instance();
            var persistence = cell.turn().persistence();
            CellEffects.close(cell, false);
            if (!persistence.resetFields(instance, () -> create(cell))) {
                cell.replaceInstance(cause);
                return;
            }
            CellEffects.clearStash(cell);
            cell.cold().leavesTombstone = false;
            recover(cell, instance);
            CellEffects.start(cell);
        } catch (Throwable e) {
            Supervisor.fail(cell, e);
        }
    }

    /** Fails the actor if another node has taken it over, for example during a pause. Its messages belong there. */
    static void checkOwnership(Cell cell) {
        var persistence = cell.persistence();
        var lost = persistence == null ? null : persistence.ownership().lost();
        if (lost != null) {
            cell.inHook(() -> Supervisor.fail(cell, lost));
        }
    }

    // ---- running user code

    /** Runs a hook or a callback, as a turn if the actor is durable. */
    static void run(Cell cell, Turn.Hook body) throws Throwable {
        if (cell.persistence() == null) {
            body.run();
        } else {
            cell.turn().run(body);
        }
    }

    /** Runs an instance's last hook, whose failure is only reported. A {@link VirtualMachineError} is rethrown as well. */
    static void runLastHook(Cell cell, String hook, Turn.Hook body) {
        if (cell.hasDurableState()) {
            cell.turn().persistence().runUnwatched(() -> runAndReport(cell, hook, body));
            UnfinishedWork.guardReplies(cell);
        } else {
            runAndReport(cell, hook, body);
        }
    }

    private static void runAndReport(Cell cell, String hook, Turn.Hook body) {
        try {
            run(cell, body);
        } catch (Throwable e) {
            rollBack(cell, e);
            cell.publish(new SystemEvent.HookFailed(cell.path(), hook, e));
            if (e instanceof VirtualMachineError error) {
                throw error;
            }
        }
    }

    /** Discards the changes and effects of a failed handler or hook, if the actor is durable. */
    static void rollBack(Cell cell, Throwable cause) {
        if (cell.persistence() != null) {
            cell.turn().fail(cause);
        }
    }

    /** Merges a diverged version of the state into the current instance. An exception fails the actor. */
    static void mergeState(Cell cell, StateMergeRequest versions) {
        cell.enterHook();
        try {
            var instance = cell.instance();
            run(cell, () -> {
                boolean isMerged =
                        versions.run(instance, restore(cell, versions.base()), restore(cell, versions.theirs()));
                var persistence = cell.persistence();
                if (isMerged && persistence != null) {
                    CellEffects.close(cell, false); // the channels are rebuilt from the merged outbox
                    persistence.state().mergeParts(versions.base(), versions.theirs());
                }
            });
            versions.done(null);
            cell.environment().effects().eventWatches().end(cell.path());
            CellEffects.start(cell);
        } catch (Throwable e) {
            versions.done(e);
            Supervisor.fail(cell, e);
        } finally {
            cell.leaveHook();
        }
    }

    private static Object restore(Cell cell, List<Entry> state) throws Throwable {
        var instance = create(cell);
        var persistence = cell.persistence();
        if (persistence != null) {
            persistence.state().restore(instance, state);
        }
        return instance;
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
        try {
            var gate = cell.gate();
            boolean isCurrent = LeaseGate.beforeStop(cell);
            var instance = cell.instanceIfAny();
            boolean hadEffects = cell.hasCold() && cell.cold().effects != null;
            if (hadEffects) {
                var cold = cell.cold();
                if (cold.forwarding == null) {
                    CellEffects.requeueRequests(cell);
                }
                CellEffects.close(cell, cold.forwarding != null && !cold.passivated && !cell.is(CellState.PASSIVATING));
            }
            if (gate != null) {
                gate.close();
            }
            if (instance != null && isCurrent) {
                runStopHook(cell, instance, hadEffects);
            } else if (instance != null && cell.type().hasStopHook()) {
                // The stop hook is left to the process that has changed the fields, but this object has resources to
                // release.
                runLastHook(
                        cell,
                        "@PreRestart",
                        () -> cell.type().preRestart(instance, new OutdatedInstanceException(), null, cell.context()));
            } else {
                UnfinishedWork.guardReplies(cell);
            }
            if (hadEffects) {
                cell.turn().commit(null, List.of()); // the last delivery confirmations
            }
        } finally {
            cell.instance(null); // so that the hook runs only once if a passivating actor is also stopped
            var persistence = cell.persistence();
            if (persistence == null || persistence.isSettled()) {
                terminateUnlessPassivating(cell);
            } else {
                cell.cold().stopAwaitsJournal = true;
            }
        }
    }

    private static void runStopHook(Cell cell, Object instance, boolean hadEffects) {
        var persistence = cell.persistence();
        if (hadEffects && persistence != null && persistence.isTombstone()) {
            // Outcomes that were written with the hook's change would begin an incarnation.
            cell.turn().commit(null, List.of());
        }
        runLastHook(cell, "@OnStop", () -> cell.type().stop(instance, cell.context()));
        if (persistence != null) {
            cell.turn().afterStopHook(cell.is(CellState.PASSIVATING) && cell.cold().forwarding == null);
        }
    }

    /** Processes the results of journal writes, and completes a stop that was waiting for them. */
    static void journalSettled(Cell cell) {
        var persistence = cell.persistence();
        if (persistence == null) {
            return;
        }
        cell.writeRejected(cell.turn().settle(cell.instanceIfAny()));
        if (cell.cold().stopAwaitsJournal && persistence.isSettled()) {
            cell.cold().stopAwaitsJournal = false;
            terminateUnlessPassivating(cell);
        }
    }

    /** Passivation is completed at the end of the turn instead. */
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
        var persistence = cell.persistence();
        if (persistence != null) {
            cell.writeRejected(persistence.stopped());
        }
        var parent = cell.parent();
        if (parent == null) {
            cell.environment().stopped(cell);
        } else {
            parent.runInTurn(() -> childStopped(parent, cell));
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
        if (cold.effects != null) {
            cold.effects.restarted();
        }
        if (cold.transientReceiver != null) {
            cold.transientReceiver.instanceEnded();
        }
        if (cold.timers != null && Policy.of(cell.type()).keepsDueTimes()) {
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
