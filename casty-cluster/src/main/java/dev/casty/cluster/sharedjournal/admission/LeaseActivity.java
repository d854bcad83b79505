package dev.casty.cluster.sharedjournal.admission;

import dev.casty.cluster.lease.Lease;
import dev.casty.cluster.ownership.AddressBook.Listing;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Tracks whether the nodes in the address book renew their leases in this journal. In a copy of it, they don't. */
final class LeaseActivity {
    private final long staleAfterNanos;
    private Map<Long, Observation> observations = Map.of();

    enum Status {
        /** Not observed for long enough. */
        UNKNOWN,
        RENEWED,
        STALE
    }

    private record Observation(Lease lease, long sinceNanos, boolean wasRenewed) {}

    /** A lease is renewed four times within its duration, so one that is unchanged for half of it counts as stale. */
    LeaseActivity(long leaseNanos) {
        staleAfterNanos = leaseNanos / 2;
    }

    /** Records a reading of the address book, and forgets the nodes that it doesn't list. */
    void observe(List<Listing> listings, long nowNanos) {
        var next = new HashMap<Long, Observation>();
        for (var each : listings) {
            var last = observations.get(each.store());
            boolean isRenewed = last != null && isNewer(each.lease(), last.lease());
            boolean isUnchanged = last != null && last.lease().equals(each.lease());
            next.put(each.store(), isUnchanged ? last : new Observation(each.lease(), nowNanos, isRenewed));
        }
        observations = next;
    }

    private static boolean isNewer(Lease lease, Lease other) {
        return lease.term() == other.term() ? lease.renewals() > other.renewals() : lease.term() > other.term();
    }

    Status of(long store, long nowNanos) {
        var last = observations.get(store);
        if (last == null || nowNanos - last.sinceNanos() > staleAfterNanos) {
            return Status.STALE;
        }
        return last.wasRenewed() ? Status.RENEWED : Status.UNKNOWN;
    }
}
