package dev.casty.cluster.transport.netty;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the lane that sends next on a connection.
 *
 * <p>The first lane has strict priority. The others share the remaining bandwidth by start-time fair queueing (Goyal,
 * Vin and Cheng, SIGCOMM 1996): a lane's next frame starts, in virtual time, where its last one ended, and the earliest
 * start wins. Not thread-safe.
 */
final class LaneScheduler {
    private final LaneQueue first;
    private final List<LaneQueue> others;
    private final long[] ends;
    private long virtualTime;

    LaneScheduler(LaneQueue first, List<LaneQueue> others) {
        this.first = first;
        this.others = others;
        ends = new long[others.size()];
    }

    /** Returns the lane that sends next, or null if all are empty. */
    @Nullable
    LaneQueue next() {
        if (!first.isEmpty()) {
            return first;
        }
        LaneQueue next = null;
        long earliest = Long.MAX_VALUE;
        for (int i = 0; i < ends.length; i++) {
            if (ends[i] < earliest && !others.get(i).isEmpty()) {
                earliest = ends[i];
                next = others.get(i);
            }
        }
        return next;
    }

    /** Charges a lane for bytes that it has sent. */
    void charge(LaneQueue lane, int bytes) {
        int i = others.indexOf(lane);
        if (i >= 0) {
            // A lane earns no credit while it is idle.
            virtualTime = Math.max(ends[i], virtualTime);
            ends[i] = virtualTime + bytes;
        }
    }
}
