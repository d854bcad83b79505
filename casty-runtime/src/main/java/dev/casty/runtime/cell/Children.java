package dev.casty.runtime.cell;

import dev.casty.annotation.MultiChildStrategy;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The children of a cell, in the order in which they were spawned. For the cell's own thread, but for {@link #named} and {@link #visit};
 * others who look at {@link #all} may miss some.
 */
final class Children {
    private final Map<String, Cell> byName = new ConcurrentHashMap<>();
    /** All that have not stopped: those with a name, those without, and those whose name a successor has already. */
    private final Siblings living = new Siblings();

    /** For a top-level actor, the paths of the descendants that have reminders or pending deliveries. */
    private @Nullable Set<String> withPendingWork;

    @Nullable
    Cell named(String name) {
        return byName.get(name);
    }

    void add(Cell child) {
        if (child.isNamed()) {
            byName.put(child.name(), child);
        }
        living.add(child);
    }

    void remove(Cell child) {
        if (child.isNamed()) {
            byName.remove(child.name(), child);
        }
        living.remove(child);
    }

    boolean contains(Cell child) {
        return living.contains(child);
    }

    boolean isEmpty() {
        return living.isEmpty();
    }

    /** Goes through those that have not stopped. Any thread. */
    void visit(Consumer<Cell> visitor) {
        byName.values().forEach(visitor);
        living.visit(each -> {
            if (!each.isNamed()) {
                visitor.accept(each);
            }
        });
    }

    List<Cell> all() {
        return living.all();
    }

    /** Who restarts when {@code failed} does, itself among them. */
    List<Cell> affectedBy(Cell failed, MultiChildStrategy strategy) {
        return switch (strategy) {
            case ONE_FOR_ONE -> List.of(failed);
            case ONE_FOR_ALL -> all();
            case REST_FOR_ONE -> living.from(failed);
        };
    }

    /** Any thread. */
    synchronized void setPendingWork(String descendant, boolean hasSome) {
        var paths = withPendingWork;
        if (paths == null && hasSome) {
            paths = new HashSet<>();
            withPendingWork = paths;
        }
        if (paths != null && hasSome) {
            paths.add(descendant);
        } else if (paths != null) {
            paths.remove(descendant);
        }
    }

    /** Whether a descendant, running or not, will have the top-level actor reactivated. */
    synchronized boolean havePendingWork() {
        return withPendingWork != null && !withPendingWork.isEmpty();
    }
}
