package dev.casty.runtime.cell;

import dev.casty.ActorSpec;
import dev.casty.annotation.MultiChildStrategy;
import dev.casty.runtime.actor.durability.ActionTarget;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.send.ReadOnlyRule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The children of an actor that have not stopped, in spawn order. The list is linked through fields of the cells, so
 * adding a child allocates no node and removing one needs no search. Only the parent's thread modifies it.
 */
final class Children {
    private final Cell parent;
    /** Excludes anonymous children, and stopping children whose name a successor has taken. */
    private final Map<String, Cell> byName = new ConcurrentHashMap<>();

    private @Nullable Cell first;
    private @Nullable Cell last;
    /** For a top-level actor, the paths of the descendants that have reminders or pending deliveries. */
    private @Nullable Set<String> withPendingWork;

    /** The children that the running turn stops when it ends. */
    private Set<Cell> leaving = Set.of();

    private Children(Cell parent) {
        this.parent = parent;
    }

    /** Returns the cell's children, creating the list on first use. */
    static Children of(Cell parent) {
        var cold = parent.cold();
        var children = cold.children;
        if (children == null) {
            children = new Children(parent);
            cold.children = children;
        }
        return children;
    }

    /** Thread-safe. */
    static @Nullable Children ifAny(Cell parent) {
        var cold = parent.coldIfAny();
        return cold == null ? null : cold.children;
    }

    /** Returns a snapshot of the children. On any thread but the parent's, it may be incomplete. */
    static List<Cell> list(Cell parent) {
        var children = ifAny(parent);
        return children == null ? List.of() : from(children.first);
    }

    private static List<Cell> from(@Nullable Cell start) {
        var cells = new ArrayList<Cell>();
        for (var cell = start; cell != null; cell = cell.nextSibling) {
            cells.add(cell);
        }
        return cells;
    }

    /** Asks all children to stop. Returns true if there are none to wait for. */
    static boolean stopAll(Cell parent) {
        var children = list(parent);
        children.forEach(child -> child.tellSystem(SystemMessage.Stop.INSTANCE));
        return children.isEmpty();
    }

    /** Returns the child with this name, and spawns it if it is missing, stopping, or only a placeholder. */
    Cell getOrSpawn(String name, ActorSpec<?> spec) {
        var existing = byName.get(name);
        if (existing != null && existing.isPlaceholder()) {
            existing.requestStop();
        }
        if (existing != null && !existing.isTerminating() && !leaving.contains(existing)) {
            return existing;
        }
        var child = new Cell(parent.environment(), parent, name, spec);
        start(child, existing);
        return child;
    }

    /**
     * Adds a child, which starts once its predecessor with the same name has stopped. A turn that may be undone launches it
     * together with its messages, so that after a rollback it stops without ever having an instance.
     */
    void start(Cell child, @Nullable Cell predecessor) {
        add(child);
        parent.onRollback(ActionTarget.HANDLE, child::requestStop);
        boolean awaitsCommit = parent.isReversible();
        if (!awaitsCommit || !parent.input().way().isRetried()) {
            markStart(child);
        }
        if (awaitsCommit) {
            parent.hold(new Launch(child, predecessor));
        } else {
            launch(child, predecessor);
        }
    }

    /** A retry of the running handler would start another child, whose start hook repeats this one's changes. */
    private void markStart(Cell child) {
        var mark = ReadOnlyRule.markForChild(parent);
        if (mark != null && child.type().hasStartHook()) {
            child.cold().startMark = mark;
        }
    }

    private void launch(Cell child, @Nullable Cell predecessor) {
        if (predecessor == null) {
            child.start();
            return;
        }
        // The handler may wait for the child, and only the start hook could bring its predecessor back.
        if (stopIfLeaving(predecessor) && parent.type().hasStartHook()) {
            parent.actions().cantUndo();
        }
        child.startAfter(predecessor);
    }

    /** Stops a child once the running turn can no longer be rolled back. */
    void stop(Cell child) {
        if (!parent.isReversible()) {
            child.requestStop();
            return;
        }
        leaving = leaving.isEmpty() ? Collections.newSetFromMap(new IdentityHashMap<>(1)) : leaving;
        leaving.add(child);
        parent.onRollback(ActionTarget.HANDLE, () -> leaving.remove(child));
        parent.atEnd(ActionTarget.HANDLE, () -> stopIfLeaving(child));
    }

    private boolean stopIfLeaving(Cell child) {
        boolean isLeaving = leaving.contains(child) && leaving.remove(child);
        if (isLeaving) {
            child.requestStop();
        }
        return isLeaving;
    }

    private final class Launch implements DeferredEffect {
        private final Cell child;
        private final @Nullable Cell predecessor;

        Launch(Cell child, @Nullable Cell predecessor) {
            this.child = child;
            this.predecessor = predecessor;
        }

        @Override
        public void release() {
            launch(child, predecessor);
        }

        /** The predecessor may keep running, so the child neither waits for it nor reads its state. */
        @Override
        public void refuse(String reason, Throwable cause) {
            if (predecessor != null && contains(predecessor)) {
                byName.replace(child.name(), child, predecessor);
            }
            child.cold().isDiscarded = true;
            child.cold().durability = null;
            child.start();
        }

        @Override
        public boolean mayReleaseEarly() {
            return true;
        }

        @Override
        public DeferredEffect early() {
            markStart(child);
            return this;
        }
    }

    void add(Cell child) {
        if (child.isNamed()) {
            byName.put(child.name(), child);
        }
        child.previousSibling = last;
        if (last == null) {
            first = child;
        } else {
            last.nextSibling = child;
        }
        last = child;
    }

    void remove(Cell child) {
        if (child.isNamed()) {
            byName.remove(child.name(), child);
        }
        var previous = child.previousSibling;
        var next = child.nextSibling;
        if (previous == null) {
            first = next;
        } else {
            previous.nextSibling = next;
        }
        if (next == null) {
            last = previous;
        } else {
            next.previousSibling = previous;
        }
        child.previousSibling = null;
        child.nextSibling = null;
    }

    /** Whether a cell that was spawned by this parent is still in the list. */
    boolean contains(Cell child) {
        return child.previousSibling != null || first == child;
    }

    boolean isEmpty() {
        return first == null;
    }

    /** Returns the children that restart when the given child fails, including that child. */
    List<Cell> affectedBy(Cell failed, MultiChildStrategy strategy) {
        return switch (strategy) {
            case ONE_FOR_ONE -> List.of(failed);
            case ONE_FOR_ALL -> from(first);
            case REST_FOR_ONE -> from(failed);
        };
    }

    // ---- any thread

    static @Nullable Cell named(Cell parent, String name) {
        var children = ifAny(parent);
        return children == null ? null : children.byName.get(name);
    }

    /** Passes the descendant at a relative path, or null, to {@code found}, either now or soon on another thread. */
    static void find(Cell ancestor, List<String> names, Consumer<@Nullable Cell> found) {
        if (names.isEmpty()) {
            found.accept(ancestor);
            return;
        }
        var child = named(ancestor, names.getFirst());
        if (child != null) {
            find(child, names.subList(1, names.size()), found);
        } else if (ancestor.isOnOwnThread()) {
            found.accept(null);
        } else {
            // An actor that has just started may be about to spawn the child.
            ancestor.runBetweenMessages(() -> find(ancestor, names, found));
        }
    }

    /** Implements {@link HostedActor#checkReminders}. Thread-safe. */
    static void wake(Cell ancestor, List<String> names) {
        find(ancestor, names, found -> {
            if (found != null) {
                found.tellSystem(SystemMessage.Remind.INSTANCE);
            } else {
                ancestor.environment().wakeMissing(ancestor, names);
            }
        });
    }

    /** Visits the children. If a concurrent removal cuts the list, the rest is visited from the other end. */
    void visit(Consumer<Cell> visitor) {
        byName.values().forEach(visitor);
        Cell reached = null;
        Cell previous = null;
        for (var cell = first; cell != null; cell = cell.nextSibling) {
            visitIfAnonymous(cell, visitor);
            previous = reached;
            reached = cell;
        }
        for (var cell = last; cell != null && cell != reached && cell != previous; cell = cell.previousSibling) {
            visitIfAnonymous(cell, visitor);
        }
    }

    private static void visitIfAnonymous(Cell cell, Consumer<Cell> visitor) {
        if (!cell.isNamed()) {
            visitor.accept(cell);
        }
    }

    synchronized void setPendingWork(String descendant, boolean hasPendingWork) {
        if (hasPendingWork) {
            if (withPendingWork == null) {
                withPendingWork = new HashSet<>();
            }
            withPendingWork.add(descendant);
        } else if (withPendingWork != null) {
            withPendingWork.remove(descendant);
        }
    }

    /** Whether a descendant, running or not, will have the top-level actor reactivated. */
    synchronized boolean havePendingWork() {
        return withPendingWork != null && !withPendingWork.isEmpty();
    }
}
