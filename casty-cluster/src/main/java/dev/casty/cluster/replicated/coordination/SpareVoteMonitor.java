package dev.casty.cluster.replicated.coordination;

import dev.casty.cluster.storage.VoterConfig;
import java.util.concurrent.TimeUnit;

/** Detects that the founders have been one failure away from losing their majority for a while. Not thread-safe. */
final class SpareVoteMonitor {
    /** Longer than a restart or the replacement of a founder usually takes. */
    private static final long GRACE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private boolean isAtRisk;
    private boolean isReported;
    private long sinceNanos;

    /**
     * Returns true once for each such period. A cluster that is configured with one or two founders never has a spare.
     */
    boolean shouldWarn(VoterConfig voters, int liveCount, long nowNanos) {
        if (!isAtRisk) {
            sinceNanos = nowNanos;
            isReported = false;
        }
        isAtRisk = voters.targetSize() >= ShrinkPolicy.MIN_FOUNDERS && liveCount == voters.majority();
        boolean isDue = isAtRisk && !isReported && nowNanos - sinceNanos >= GRACE_NANOS;
        isReported |= isDue;
        return isDue;
    }
}
