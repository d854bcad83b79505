package dev.casty.runtime.cell;

import dev.casty.runtime.actor.ask.LocalDeadlockDetector;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.MessageWait;
import dev.casty.runtime.actor.host.WaitEdge;
import dev.casty.runtime.actor.supervision.CellState;
import dev.casty.runtime.dispatch.Runner;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Publishes the waits of an actor's lifecycle for deadlock detection: for the parent's decision, for the children to
 * stop, and for the previous actor with the same name to stop. They block no thread, but the actor takes no messages.
 */
final class LifecycleWaits {
    private LifecycleWaits() {}

    /** Called at the end of a batch after which only a system message can continue the actor. */
    static void beforeSuspension(Cell cell) {
        var cold = cell.coldIfAny();
        if (cold == null || cold.wait != null) {
            return;
        }
        var parent = cell.parent();
        var children = cold.children;
        if (parent != null && Supervisor.awaitsVerdict(cell)) {
            publishIfSettled(cell, new ForVerdict(cell, parent));
        } else if (children != null && !children.isEmpty()) {
            if (cell.is(CellState.RESTARTING)) {
                publishIfSettled(cell, new ForChildren(cell, "restart"));
            } else if (cell.is(CellState.STOPPING)) {
                publishIfSettled(cell, new ForChildren(cell, "stop"));
            }
        }
    }

    /** Replies that wait for the journal still go out, and end their callers' waits. The last one causes a batch. */
    private static void publishIfSettled(Cell cell, WaitEdge wait) {
        if (!cell.isDurableAnd(state -> !state.isSettled())) {
            publish(cell, wait);
        }
    }

    private static void publish(Cell cell, WaitEdge wait) {
        cell.cold().wait = wait;
        LocalDeadlockDetector.breakCycles(wait);
    }

    /** Called before a suspended actor takes its system messages, any of which may replace the verdict. */
    static void beforeResumption(Cell cell) {
        if (cell.currentWait() instanceof ForVerdict) {
            cell.cold().wait = null;
        }
    }

    static void childrenStopped(Cell cell) {
        if (cell.currentWait() instanceof ForChildren) {
            cell.cold().wait = null;
        }
    }

    /** Called for a cell that has not been launched, and therefore has no thread of its own yet. */
    static void awaitPredecessor(Cell successor, Cell predecessor) {
        publish(successor, new ForPredecessor(successor, predecessor, !successor.hasCold()));
    }

    /** Called before the successor is launched. */
    static void predecessorStopped(Cell successor) {
        if (successor.currentWait() instanceof ForPredecessor wait && wait.hasAllocatedColdFields) {
            successor.dropColdFields();
        } else {
            successor.cold().wait = null;
        }
    }

    /** Returns the blocked handlers and hooks in a subtree, all of which must return before its root can stop. */
    private static List<WaitEdge> blockedIn(Cell root) {
        // Spares each of many children that ask their stopping parent a search through its siblings.
        if (Runner.currentTask() instanceof Cell current
                && current.currentWait() instanceof MessageWait own
                && isWithin(current, root)) {
            return List.of(own);
        }
        var waits = new ArrayList<WaitEdge>();
        var remaining = new ArrayDeque<>(List.of(root));
        for (var cell = remaining.poll(); cell != null; cell = remaining.poll()) {
            if (cell.currentWait() instanceof MessageWait wait) {
                waits.add(wait);
            }
            var children = Children.ifAny(cell);
            if (children != null) {
                children.visit(remaining::add);
            }
        }
        return List.copyOf(waits);
    }

    private static boolean isWithin(Cell descendant, Cell root) {
        var cell = descendant;
        while (cell != null && cell != root) {
            cell = cell.parent();
        }
        return cell != null;
    }

    private abstract static class LifecycleWait implements WaitEdge {
        final Cell cell;

        LifecycleWait(Cell cell) {
            this.cell = cell;
        }

        @Override
        public final ActorEndpoint waiter() {
            return cell;
        }

        @Override
        public boolean isPending() {
            return cell.currentWait() == this;
        }
    }

    private static final class ForVerdict extends LifecycleWait {
        private final Cell parent;

        ForVerdict(Cell child, Cell parent) {
            super(child);
            this.parent = parent;
        }

        /** A batch withdraws the wait before it takes the system messages, so they must be checked first. */
        @Override
        public boolean isPending() {
            return !cell.hasSystemMail() && super.isPending();
        }

        /** A parent that waits for its children has already told this one to stop. */
        @Override
        public List<WaitEdge> blockers() {
            var blocker = parent.currentWait();
            return blocker == null || blocker instanceof ForChildren ? List.of() : List.of(blocker);
        }

        @Override
        public String describe(ActorEndpoint blocker) {
            return "has failed and waits for the supervision decision of " + parent.path();
        }
    }

    private static final class ForChildren extends LifecycleWait {
        private final String transition;

        ForChildren(Cell parent, String transition) {
            super(parent);
            this.transition = transition;
        }

        @Override
        public List<WaitEdge> blockers() {
            return blockedIn(cell);
        }

        @Override
        public String describe(ActorEndpoint blocker) {
            return "can't " + transition + " before the stop of its descendant " + blocker.path();
        }
    }

    private static final class ForPredecessor extends LifecycleWait {
        private final Cell predecessor;
        private final boolean hasAllocatedColdFields;

        ForPredecessor(Cell successor, Cell predecessor, boolean hasAllocatedColdFields) {
            super(successor);
            this.predecessor = predecessor;
            this.hasAllocatedColdFields = hasAllocatedColdFields;
        }

        @Override
        public List<WaitEdge> blockers() {
            return predecessor.currentWait() instanceof ForPredecessor earlier
                    ? List.of(earlier)
                    : blockedIn(predecessor);
        }

        @Override
        public String describe(ActorEndpoint blocker) {
            return "can't start before the stop of the previous " + blocker.path();
        }
    }
}
