package dev.casty.runtime.cell;

import dev.casty.runtime.actor.durability.DurableLifecycle;
import dev.casty.runtime.actor.event.LossLog.Source;
import dev.casty.runtime.actor.host.ForwardingAddress;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.supervision.CellState;
import dev.casty.runtime.actor.timer.Timer;
import dev.casty.runtime.actor.timer.TimerMessage;
import dev.casty.runtime.actor.work.Departure;
import dev.casty.runtime.actor.work.Work;
import dev.casty.runtime.actor.work.Work.Treatment;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The one account of an actor's unfinished {@link Work}. Every departure asks here whether it has to wait, and what is lost is
 * reported here. Confined to the actor's thread unless noted.
 */
final class UnfinishedWork {
    private static final List<Work> ALL = List.of(Work.values());

    private enum Transition {
        STOP,
        /** The only transition in which an actor keeps its watches. */
        RESTART,
        MOVE
    }

    private UnfinishedWork() {}

    static boolean has(Cell cell, Work work) {
        var cold = cell.coldIfAny();
        if (cold == null) {
            return (work == Work.MESSAGE || (work == Work.MESSAGE_OF_CHILD && cell.parent() != null))
                    && cell.hasMessages();
        }
        if (cold.durability != null && cold.durability.has(work)) {
            return true;
        }
        return switch (work) {
            case MESSAGE -> cell.hasMessages() || cell.hasUnstashed();
            case MESSAGE_OF_CHILD -> cell.parent() != null && has(cell, Work.MESSAGE);
            case STASHED -> cold.stash != null && !cold.stash.isEmpty();
            case STASHED_ASK ->
                cold.stashedAsks != null
                        && cold.stashedAsks.areAwaited(
                                cell.environment().clock().nanoTime());
            case CALLBACK -> cold.continuations > 0;
            case OWED_REPLY -> cold.owedReplies != null && !cold.owedReplies.isEmpty();
            case UNSTORED_REPLY_TO, REPLY_TO, EFFECT -> false;
            case TIMER -> cold.receiveTimeout != null || (cold.timers != null && !cold.timers.isEmpty());
            // For the watchers of a dormant cell, its stop is the actor's, unless a key can activate that again.
            case WATCH ->
                cold.deathWatch != null
                        && !cold.deathWatch.isEmpty()
                        && (cell.instanceIfAny() != null || cell.isKeyed());
            case CHILD -> cold.children != null && !cold.children.isEmpty();
        };
    }

    /** Whether the actor has work that a departure waits for. */
    static boolean delays(Cell cell, Departure departure) {
        return has(cell, departure, Treatment.WAIT) || has(cell, departure, Treatment.PIN);
    }

    static boolean has(Cell cell, Departure departure, Treatment treatment) {
        for (var work : ALL) {
            if (work.at(departure) == treatment && has(cell, work)) {
                return true;
            }
        }
        return false;
    }

    // ---- restarts

    /**
     * Whether a restart would end, postpone or repeat any work, even if the start hook begins it again. Watches, unstashed
     * messages and stored effects continue as they are.
     */
    static boolean isDisturbedByRestart(Cell cell) {
        var cold = cell.cold();
        return has(cell, Work.CHILD)
                || has(cell, Work.CALLBACK)
                || (cold.stash != null && cold.stash.setAside().findAny().isPresent())
                || !timerMessages(cold).isEmpty()
                || cell.isDurableAnd(DurableLifecycle::isDisturbedByRestart)
                || Supervisor.restartsWithSiblings(cell);
    }

    // ---- moves

    /**
     * Implements {@link HostedActor#findUnfinishedWork}. It checks each actor of a subtree on its own thread, and therefore waits for
     * running handlers. Thread-safe; the callback must be fast.
     */
    static void findBeforeMove(Cell root, Consumer<Boolean> result) {
        if (isAtRest(root)) {
            result.accept(false);
            return;
        }
        var found = new AtomicBoolean();
        visit(root, new AtomicInteger(1), found, () -> result.accept(found.get()));
    }

    private static void visit(Cell cell, AtomicInteger pending, AtomicBoolean found, Runnable done) {
        cell.runBetweenMessages(() -> {
            var children = Children.list(cell);
            found.compareAndSet(false, delays(cell, Departure.MOVE));
            if (pending.addAndGet(children.size() - 1) == 0) {
                done.run();
            }
            children.forEach(child -> visit(child, pending, found, done));
        });
    }

    /**
     * Whether an actor plainly has no work, which saves a batch for most actors of a large shard. Seeing it idle makes
     * its last batch visible, and a batch that starts meanwhile could just as well have followed the search.
     */
    private static boolean isAtRest(Cell cell) {
        if (!cell.isIdle()) {
            return false;
        }
        var cold = cell.coldIfAny();
        return cold == null
                || (cold.children == null
                        && cold.owedReplies == null
                        && cold.stashedAsks == null
                        && !has(cell, Work.CALLBACK));
    }

    // ---- reports. An actor that is neither durable nor clustered loses its work only together with its state

    static void started(Cell cell, Source source, Object message) {
        if (!outlivesInstance(cell)) {
            return;
        }
        var log = cell.events().losses();
        if (cell.is(CellState.STARTING)) {
            var root = cell.root();
            log.startedByHook(source, cell.actorClass(), message, root.isClustered() || root.isKeyed());
        } else if (source != Source.WATCH || !cell.type().hasStartHook()) { // such a hook may watch again
            log.startedByHandler(source, cell.actorClass(), message);
        }
    }

    // Each of these covers the actor's descendants too, and must precede the stop or restart.

    static void beforeStop(Cell cell, String reason) {
        report(cell, cell, Transition.STOP, reason, null);
    }

    static void beforeShutdown(Cell cell) {
        reportCallbacks(cell, "the system is shutting down");
    }

    /** The dead letter of a callback needs its result, which may never arrive in this process. */
    private static void reportCallbacks(Cell cell, String reason) {
        var cold = cell.coldIfAny();
        if (cold == null || cell.isStopping()) {
            return;
        }
        if (cold.continuations > 0) {
            cell.events().losses().droppedCallback(cell.actorClass(), cell.path(), reason, outlivesInstance(cell));
        }
        Children.list(cell).forEach(child -> child.runBetweenMessages(() -> reportCallbacks(child, reason)));
    }

    static void beforeRestart(Cell cell) {
        report(cell, cell, Transition.RESTART, "is restarting", () -> {});
    }

    /** Called before a rollback replaces the instance, which no failure explains. Timers are reported as for any restart. */
    static void beforeReplacement(Cell cell) {
        if (has(cell, Work.CHILD) || has(cell, Work.CALLBACK)) {
            cell.events().losses().replaced(cell.actorClass(), cell.path());
        }
    }

    /** Has a running actor reactivated if it loses anything, so that its start hook can restore that. */
    static void beforeMove(Cell cell, ForwardingAddress forwarding) {
        boolean isStored = cell.isDurableAnd(DurableLifecycle::hasState);
        // A failed actor might fail in the same way as soon as it is activated, again and again.
        Runnable reactivate = cell.is(CellState.RUNNING) ? () -> forwarding.reactivate(isStored) : null;
        if (reactivate == null && isInterruptedSubscriber(cell)) {
            forwarding.reactivateLater(isStored);
            reactivate = () -> {};
        }
        report(cell, cell, Transition.MOVE, "is moving to another node or being replaced", reactivate);
        if (cell.isRunning()) {
            reportCallbacks(cell, "the actor is moving to another node or being replaced");
        }
    }

    /**
     * Events would never activate such an actor. It has usually lost its shard, or is backing off from a failed event.
     */
    private static boolean isInterruptedSubscriber(Cell cell) {
        return Supervisor.hasSubscribed(cell)
                && !cell.isStopping()
                && !cell.is(CellState.PASSIVATING)
                && !cell.is(CellState.PASSIVATED);
    }

    private static void report(
            Cell cell, Cell ending, Transition transition, String reason, @Nullable Runnable startAgain) {
        var cold = cell.coldIfAny();
        if (cold == null || cell.isStopping()) {
            return;
        }
        if (outlivesInstance(cell)) {
            var log = cell.events().losses();
            var timers = timerMessages(cold);
            var watches = cell == ending && transition == Transition.RESTART ? List.of() : DeathWatch.messages(cell);
            if (!timers.isEmpty() || !watches.isEmpty()) {
                var cause = (cell == ending ? "it" : ending.path()) + " " + reason;
                boolean startsAgain = startAgain != null;
                // The hook runs on another node, and may depend on the state, so this node can't tell what it restores.
                boolean isLeftToHook = startsAgain
                        && cell == ending
                        && transition == Transition.MOVE
                        && cell.durability() != null
                        && cell.type().hasStartHook();
                if (!isLeftToHook) {
                    for (var each : timers) {
                        var source = each instanceof Timer.Anchor ? Source.SUBSCRIPTION : Source.TIMER;
                        var message = each instanceof Timer.Anchor anchor ? anchor.emitter() : each;
                        log.dropped(source, cell.actorClass(), cell.path(), message, cause, startsAgain);
                    }
                    watches.forEach(each ->
                            log.dropped(Source.WATCH, cell.actorClass(), cell.path(), each, cause, startsAgain));
                }
            }
            // The watch of a child ends with that child, so it isn't reported, but the start hook restores both.
            if (startAgain != null && (!timers.isEmpty() || DeathWatch.isWatching(cell))) {
                startAgain.run();
            }
        }
        Children.list(cell)
                .forEach(
                        child -> child.runBetweenMessages(() -> report(child, ending, transition, reason, startAgain)));
    }

    private static List<Object> timerMessages(ColdFields cold) {
        var messages = new ArrayList<Object>();
        if (cold.timers != null) {
            cold.timers.messages().forEach(messages::add);
        }
        if (cold.receiveTimeout != null) {
            messages.add(cold.receiveTimeout.message());
        }
        if (cold.stash != null) {
            cold.stash.elements().forEach(each -> {
                if (each instanceof TimerMessage timer) {
                    messages.add(timer.message());
                }
            });
        }
        return messages;
    }

    private static boolean outlivesInstance(Cell cell) {
        return cell.durability() != null || cell.root().isClustered();
    }
}
