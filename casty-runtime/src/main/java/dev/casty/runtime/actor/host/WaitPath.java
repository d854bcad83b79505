package dev.casty.runtime.actor.host;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A path in the wait-for graph of one node, on which each wait is blocked by the next. */
public record WaitPath(@Nullable WaitPath previous, WaitEdge last) {
    /** A search ends after this many waits, and leaves any deadlock beyond them to the timeouts. */
    private static final int MAX_WAITS = 10_000;

    /**
     * Returns a shortest path to each wait of this kind that blocks {@code first}, directly or indirectly. The result begins
     * with the path that consists of {@code first} alone, and has another path to it if it is part of a cycle.
     */
    public static List<WaitPath> allFrom(WaitEdge first, CycleKind kind) {
        var paths = new ArrayList<WaitPath>();
        var reached = Collections.newSetFromMap(new IdentityHashMap<WaitEdge, Boolean>(4));
        if (kind.includes(first)) {
            paths.add(new WaitPath(null, first));
        }
        for (int next = 0; next < paths.size() && next < MAX_WAITS; next++) {
            var path = paths.get(next);
            for (var blocker : path.isCycle(first) ? List.<WaitEdge>of() : path.last.blockers()) {
                if (kind.includes(blocker) && reached.add(blocker)) {
                    paths.add(new WaitPath(path, blocker));
                }
            }
        }
        return paths;
    }

    /** Whether this path has led back to the wait at which it began. */
    public boolean isCycle(WaitEdge first) {
        return previous != null && last == first;
    }

    /** Returns the waits in order, including the last. */
    public List<WaitEdge> waits() {
        var waits = new ArrayList<WaitEdge>();
        for (var path = this; path != null; path = path.previous) {
            waits.add(path.last);
        }
        Collections.reverse(waits);
        return waits;
    }
}
