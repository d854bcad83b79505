package dev.casty.runtime.cell;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The registry of a system's top-level actors that have not stopped. Named actors are in a map, which references
 * passivated ones weakly. Anonymous actors are never looked up, so they occupy slots in tables instead: adding one
 * costs a compare-and-set, and removing one a release store.
 *
 * <p>Each table is twice as large as the previous one. When probing fails in all tables, they are about half full, and
 * another one is added. Tables are never freed, so about two slots remain per actor of the peak population.
 */
public final class TopLevelActors {
    private static final int FIRST_SIZE_BITS = 10;
    /** Keeps every slot id within an int. A slot id is the size of the slot's table plus its index. */
    private static final int MAX_TABLES = 20;
    /** The number of consecutive slots to probe. */
    private static final int PROBES = 16;

    /** The values are cells and {@link PassivatedActor}s. */
    private final ConcurrentMap<String, Object> named = new ConcurrentHashMap<>();

    private final ReferenceQueue<Cell> collected = new ReferenceQueue<>();
    private final AtomicReferenceArray<@Nullable AtomicReferenceArray<@Nullable Cell>> tables =
            new AtomicReferenceArray<>(MAX_TABLES);

    /** The table that most recently had a free slot. */
    private volatile int currentTable;

    /** The id of the slot that {@link #isEmpty} last found occupied. Only a hint. */
    private volatile int lastSeen;
    /** The first slot to probe. A data race merely makes two threads probe the same slot. */
    private int cursor;

    public TopLevelActors() {
        tables.set(0, new AtomicReferenceArray<>(sizeOf(0)));
    }

    private static int sizeOf(int table) {
        return 1 << (FIRST_SIZE_BITS + table);
    }

    /** Returns the actor with this name, or null. */
    public @Nullable Cell get(String name) {
        var entry = named.get(name);
        return entry instanceof PassivatedActor passivated ? passivated.get() : (Cell) entry;
    }

    /** Adds an actor under its name, if the name is free. */
    public boolean addIfFree(Cell cell) {
        var entry = named.putIfAbsent(cell.name(), cell);
        return entry == null
                || (entry instanceof PassivatedActor passivated
                        && passivated.refersTo(null)
                        && named.replace(cell.name(), passivated, cell));
    }

    /**
     * Weakens the reference to a passivated actor. The actor must not be reactivated before this method returns.
     *
     * @param isRetained whether to keep the cell anyway, so that the garbage collector can't influence a simulation
     */
    public void markPassivated(Cell cell, boolean isRetained) {
        named.replace(cell.name(), cell, new PassivatedActor(cell, isRetained, collected));
        for (var each = collected.poll(); each != null; each = collected.poll()) {
            named.remove(((PassivatedActor) each).name, each);
        }
    }

    /** Restores the strong reference to a reactivated actor. */
    public void markReactivated(Cell cell) {
        named.put(cell.name(), cell);
    }

    /** Removes all passivated actors. */
    public void removePassivated() {
        named.values().removeIf(PassivatedActor.class::isInstance);
    }

    /** Gives an actor's name to its successor. Returns false if that actor no longer has the name. */
    public boolean replace(Cell predecessor, Cell cell) {
        return named.replace(cell.name(), predecessor, cell);
    }

    public void addAnonymous(Cell cell) {
        while (!addTo(currentTable, cell)) {
            int count = tableCount();
            if (addToAnyTable(count, cell)) {
                return;
            }
            createTable(count);
        }
    }

    private int tableCount() {
        int count = 0;
        while (count < MAX_TABLES && tables.get(count) != null) {
            count++;
        }
        return count;
    }

    /** Tries all tables before another is created, largest first, since a full table may have free slots again. */
    private boolean addToAnyTable(int count, Cell cell) {
        for (int number = count - 1; number >= 0; number--) {
            if (addTo(number, cell)) {
                currentTable = number;
                return true;
            }
        }
        return false;
    }

    private void createTable(int number) {
        if (number < MAX_TABLES) {
            tables.compareAndSet(number, null, new AtomicReferenceArray<>(sizeOf(number)));
            currentTable = number;
        }
    }

    private boolean addTo(int number, Cell cell) {
        var table = tables.get(number);
        // The slot after the previous one is likely to be cached. Among long-lived actors, a random one works better.
        return table != null
                && (addTo(table, number, cursor++, cell)
                        || addTo(table, number, cell.environment().random().nextInt(), cell));
    }

    private static boolean addTo(AtomicReferenceArray<@Nullable Cell> table, int number, int start, Cell cell) {
        int mask = table.length() - 1;
        for (int probe = 0; probe < PROBES; probe++) {
            int slot = start + probe & mask;
            if (table.getPlain(slot) == null) {
                cell.slotId = sizeOf(number) | slot;
                if (table.compareAndSet(slot, null, cell)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Removes an actor, even a passivated one, unless a successor has already taken its name. */
    public void remove(Cell cell) {
        if (cell.isNamed()) {
            if (!named.remove(cell.name(), cell)) {
                named.computeIfPresent(
                        cell.name(),
                        (name, entry) -> entry instanceof PassivatedActor passivated && passivated.refersTo(cell)
                                ? null
                                : entry);
            }
            return;
        }
        int size = Integer.highestOneBit(cell.slotId);
        var table = tables.get(Integer.numberOfTrailingZeros(size) - FIRST_SIZE_BITS);
        if (table != null) {
            table.setRelease(cell.slotId - size, null);
        }
    }

    /**
     * Whether no actors remain. The scan resumes at the last occupied slot, so that checking after each of a million
     * stops doesn't scan a million slots every time.
     */
    public boolean isEmpty() {
        if (!named.isEmpty()) {
            return false;
        }
        int start = lastSeen;
        return !isOccupied(start, Integer.MAX_VALUE) && !isOccupied(0, start);
    }

    /** Whether any slot in this range of ids is occupied. */
    private boolean isOccupied(int from, int to) {
        for (int number = 0; number < MAX_TABLES; number++) {
            var table = tables.get(number);
            int size = sizeOf(number);
            if (table == null || from >= 2 * size) {
                continue;
            }
            for (int id = Math.max(size, from); id < 2 * size && id < to; id++) {
                if (table.get(id - size) != null) {
                    lastSeen = id;
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns a weakly consistent snapshot of the actors that are not passivated. */
    public List<Cell> all() {
        var cells = new ArrayList<Cell>();
        visit(cells::add);
        return cells;
    }

    void visit(Consumer<Cell> visitor) {
        for (var each : named.values()) {
            if (each instanceof Cell cell) {
                visitor.accept(cell);
            }
        }
        for (int number = 0; number < MAX_TABLES; number++) {
            var table = tables.get(number);
            for (int slot = 0; table != null && slot < table.length(); slot++) {
                var cell = table.get(slot);
                if (cell != null) {
                    visitor.accept(cell);
                }
            }
        }
    }

    /** Keeps the name of a passivated actor for its cell, as long as a ref to that cell exists. */
    private static final class PassivatedActor extends WeakReference<Cell> {
        private final String name;

        @SuppressWarnings("unused") // only keeps the cell reachable
        private final @Nullable Cell retained;

        PassivatedActor(Cell cell, boolean isRetained, ReferenceQueue<Cell> collected) {
            super(cell, collected);
            name = cell.name();
            retained = isRetained ? cell : null;
        }
    }
}
