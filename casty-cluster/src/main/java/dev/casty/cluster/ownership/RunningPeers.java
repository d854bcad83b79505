package dev.casty.cluster.ownership;

import dev.casty.cluster.lease.Lease;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks which of the nodes that this one can't reach are running, judging by their leases. It counts successful surveys
 * instead of time, because no node can renew while the database is down. Runs on the loop.
 */
final class RunningPeers {
    /** Surveys are half a lease apart, so a running node renews four times within these. */
    private static final int SURVEYS_TO_DECIDE = 2;

    /** A node that was running gets longer, because it has to reconnect after a restart of the database. */
    private static final int SURVEYS_TO_FORGET = 6;

    private Map<Long, Observation> observations = Map.of();

    private record Observation(Lease lease, boolean wasRenewed, int quietSurveys) {}

    /** Records a survey, and forgets the stores that it doesn't cover. */
    void observe(Map<Long, Lease> leases) {
        var next = new HashMap<Long, Observation>();
        leases.forEach((store, lease) -> {
            var last = observations.get(store);
            if (last == null) {
                next.put(store, new Observation(lease, false, 0));
            } else if (lease.ended() || lease.equals(last.lease())) {
                next.put(
                        store,
                        new Observation(
                                lease, last.wasRenewed(), Math.min(SURVEYS_TO_FORGET, last.quietSurveys() + 1)));
            } else {
                next.put(store, new Observation(lease, true, 0));
            }
        });
        observations = next;
    }

    boolean isObserved(long store) {
        return observations.containsKey(store);
    }

    /** Whether a store has recently been seen to renew its lease. */
    boolean isRunning(long store) {
        var last = observations.get(store);
        return last != null && last.wasRenewed() && last.quietSurveys() < SURVEYS_TO_FORGET;
    }

    /** Whether a store is running, or has not been watched for long enough. */
    boolean mayBeRunning(long store) {
        var last = observations.get(store);
        return last == null
                || isRunning(store)
                || (last.quietSurveys() < SURVEYS_TO_DECIDE && !last.lease().ended());
    }
}
