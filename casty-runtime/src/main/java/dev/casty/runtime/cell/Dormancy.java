package dev.casty.runtime.cell;

import dev.casty.ActorSpec;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.ask.RuntimeRequest;
import dev.casty.runtime.actor.durability.DurableLifecycle;
import dev.casty.runtime.actor.host.Barrier;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.host.ForwardingAddress;
import dev.casty.runtime.actor.host.PendingAsk;
import dev.casty.runtime.actor.host.StateMergeRequest;
import dev.casty.runtime.actor.host.WaitEdge;
import dev.casty.runtime.actor.host.Watcher;
import dev.casty.runtime.actor.mailbox.Envelope;
import dev.casty.runtime.actor.subscription.EventInput;
import dev.casty.runtime.actor.supervision.CellState;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.actor.timer.ReceiveTimeout;
import dev.casty.runtime.actor.work.Departure;
import dev.casty.runtime.cell.spawn.Reactivation;
import dev.casty.spi.ActorType;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a cell that the runtime has created from stored data while it has no actor instance: the cell only does the
 * bookkeeping for deliveries, and then stops. See {@link Reactivation}.
 */
final class Dormancy {
    /** How long the cell waits for the message for which it was reactivated. */
    private static final long LINGER_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long BUSY_CHECK_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A hold keeps system messages out, so it repeats a failed start itself, as often as the default supervision would. */
    private static final int MAX_RESTARTS_IN_HOLD = 3;

    private Dormancy() {}

    static void start(Cell cell) {
        cell.ifDurable(DurableLifecycle::startEffects);
        checkLater(cell, LINGER_NANOS);
    }

    /**
     * Returns whether a starting cell stays without an instance.
     *
     * @param state reads the state; null if the actor has no journal
     */
    static boolean staysDormant(Cell cell, @Nullable Supplier<Reactivation.Found> state) {
        var reactivation = cell.cold().reactivation;
        return reactivation != null && reactivation.staysDormant(state);
    }

    /** Lets the stored state decide whether the next start creates an instance, unless the application has spawned the actor. */
    static void decideAgain(Cell cell) {
        var cold = cell.cold();
        if (cell.isKeyed()) {
            cold.reactivation = Reactivation.placeholder(cell.type()).orKeyed(cell.name());
        } else if (cold.reactivation != null) {
            cold.reactivation.reconsider();
        }
    }

    /** Whether the cell has no instance, and only processes the effects of an actor that has stopped. */
    static boolean isDormant(Cell cell) {
        return cell.cold().reactivation != null
                && cell.instanceIfAny() == null
                && !cell.is(CellState.STARTING)
                && Supervisor.lastFailure(cell) == null;
    }

    /** Handles an element of the mailbox. Duplicates and requests to close a sequence need no instance. */
    static void handle(Cell cell, Object element) {
        var durable = cell.durability();
        switch (element) {
            case Ask ask
            when isQueryHold(cell, ask) -> {
                reactivationOf(cell).cancelPostponedStart();
                HandlerInvoker.answer(cell, ask);
            }
            case EventInput _ -> {} // its subscription has ended with the previous instance
            case Object _ when reactivationOf(cell).isPostponed() -> reviveFor(cell, element);
            case DeliveredMessage delivered -> {
                if (durable == null || durable.input().needsInstance(delivered)) {
                    reviveFor(cell, delivered);
                }
            }
            case Ask ask
            when durable != null && ask.tag() != null && durable.input().receiveRequest(ask) == null -> {}
            case Ask ask
            when ask.message() instanceof RuntimeRequest request && !request.needsInstance() ->
                HandlerInvoker.answer(cell, ask);
            case Barrier barrier -> barrier.reach();
            case ReceiveTimeout timeout -> HandlerInvoker.handleInternal(cell, timeout);
            case StateMergeRequest versions -> cell.reject(versions);
            // A local ref ends with its incarnation, but a clustered ref addresses the name.
            default -> {
                if (cell.isClustered() || (cell.isKeyed() && isMessage(element))) {
                    reviveFor(cell, element);
                } else {
                    cell.reject(element);
                }
            }
        }
    }

    private static boolean isQueryHold(Cell cell, Ask ask) {
        return ask.message() instanceof RuntimeRequest request && request.isForQuery() && !cell.isPlaceholder();
    }

    /** Returns a task that starts a dormant cell within a transaction's hold, or null if the cell has an instance. */
    static @Nullable BooleanSupplier starter(Cell cell) {
        return cell.instanceIfAny() == null ? () -> revive(cell) : null;
    }

    /** Returns whether the actor is running. */
    private static boolean revive(Cell cell) {
        reactivationOf(cell).revive();
        cell.inHook(() -> {
            Lifecycle.start(cell, null);
            int restarts = 0;
            while (restarts < MAX_RESTARTS_IN_HOLD && Supervisor.restartIfDue(cell)) {
                restarts++;
            }
        });
        return cell.isRunning() && cell.instanceIfAny() != null;
    }

    private static Reactivation reactivationOf(Cell cell) {
        return Objects.requireNonNull(cell.cold().reactivation, "reactivation");
    }

    /** Timers, notices and continuations belong to the previous incarnation. */
    private static boolean isMessage(Object element) {
        return !(element instanceof Envelope) || element instanceof PendingAsk || element instanceof ObservedMessage;
    }

    private static void reviveFor(Cell cell, Object element) {
        var reactivation = reactivationOf(cell);
        if (reactivation.isPlaceholder()) {
            cell.reject(element);
        } else {
            reactivation.revive();
            cell.ensureStash().putBackStarter(element);
            Lifecycle.activate(cell);
        }
    }

    private static void checkLater(Cell cell, long nanos) {
        cell.environment().scheduler().schedule(nanos, () -> {
            if (cell.is(CellState.RUNNING)) {
                cell.runBetweenMessages(() -> stopIfDone(cell));
            }
        });
    }

    private static void stopIfDone(Cell cell) {
        if (!cell.is(CellState.RUNNING) || cell.instanceIfAny() != null) {
            return;
        } else if (reactivationOf(cell).startsWithoutMessage()) {
            revive(cell);
        } else if (!tryToStop(cell)) {
            checkLater(cell, BUSY_CHECK_NANOS);
        }
    }

    /** Stops a running, dormant cell, unless it has work that needs it in memory. */
    static boolean tryToStop(Cell cell) {
        if (UnfinishedWork.delays(cell, Departure.IDLE)) {
            return false;
        }
        boolean leavesTombstone = cell.isDurableAnd(DurableLifecycle::retireDormant);
        if (cell.durability() == null) {
            cell.beginRetirement();
        }
        if (cell.isClustered()) {
            cell.cold().passivated = leavesTombstone;
            cell.enter(CellState.FAILED); // takes no more messages, which the host forwards
            cell.environment().host().release(cell);
        } else {
            Lifecycle.stop(cell);
        }
        return true;
    }

    // ---- any thread

    /** Adds a placeholder at a relative path, unless an actor is running there. */
    static void addPlaceholder(Cell ancestor, List<String> names, ActorType<?, ?> type, Consumer<Boolean> done) {
        Children.find(ancestor, names.subList(0, names.size() - 1), parent -> {
            if (parent == null) {
                done.accept(false);
            } else {
                parent.runBetweenMessages(() -> {
                    addPlaceholder(parent, names.getLast(), type);
                    done.accept(true);
                });
            }
        });
    }

    private static void addPlaceholder(Cell parent, String name, ActorType<?, ?> type) {
        var existing = Children.named(parent, name);
        if (parent.isAlive() && (existing == null || existing.isTerminating())) {
            var reactivation = Reactivation.placeholder(type);
            var child = new Cell(parent.environment(), parent, name, reactivation.spec());
            child.cold().reactivation = reactivation;
            Children.of(parent).start(child, existing);
        }
    }

    /** A passivated cell is always adopted, since its next activation uses the spec of the latest spawn. */
    static boolean adopt(Cell cell, ActorSpec<?> spec) {
        var cold = cell.coldIfAny();
        var reactivation = cold == null ? null : cold.reactivation;
        return reactivation == null
                || cell.isKeyed()
                || reactivation.adopt(spec, cell.surroundings())
                || cell.is(CellState.PASSIVATED);
    }

    static void replace(Cell cell, Cell successor) {
        if (cell.type().standsFor() == successor.type().standsFor()) {
            cell.retire(new Replacement(successor));
        } else {
            cell.requestStop();
        }
    }

    /** Forwards the messages of a reactivated cell to the cell that a spawn has replaced it with. */
    record Replacement(Cell cell) implements ForwardingAddress {
        @Override
        public void forward(Object element) {
            cell.enqueue(element);
        }

        @Override
        public String path() {
            return cell.path();
        }

        @Override
        public void deliver(Object element) {
            cell.deliver(element);
        }

        @Override
        public void deadLetter(Object message, String reason) {
            cell.deadLetter(message, reason);
        }

        @Override
        public @Nullable WaitEdge currentWait() {
            return cell.currentWait();
        }

        @Override
        public void whenDurable(DeferredEffect effect) {
            cell.afterOwnCommit(effect);
        }

        @Override
        public void addWatcher(Watcher watcher) {
            cell.addWatcher(watcher);
        }

        @Override
        public void removeWatcher(Watcher watcher) {
            cell.removeWatcher(watcher);
        }
    }
}
