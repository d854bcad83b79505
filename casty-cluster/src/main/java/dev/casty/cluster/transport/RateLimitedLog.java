package dev.casty.cluster.transport;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs each kind of warning at most every 10 s, so that a peer can't flood the log. Event loop only. */
final class RateLimitedLog {
    private static final Logger LOG = LoggerFactory.getLogger(NettyTransport.class);
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final String node;
    private final Map<String, Quiet> kinds = new HashMap<>();

    /** When a kind of warning was last logged, and how many have been suppressed since. */
    private static final class Quiet {
        private long since;
        private long unsaid;
    }

    RateLimitedLog(String node) {
        this.node = node;
    }

    /**
     * Logs a warning unless its kind was logged recently.
     *
     * @param kind one of a small, fixed set of keys
     * @param what the message, which must not contain unsanitized input from a peer
     */
    void about(String kind, String what) {
        long now = System.nanoTime();
        var quiet = kinds.get(kind);
        if (quiet == null) {
            quiet = new Quiet();
            kinds.put(kind, quiet);
        } else if (now - quiet.since < QUIET_NANOS) {
            quiet.unsaid++;
            return;
        }
        LOG.warn(
                "{}: {}{}", node, what, quiet.unsaid == 0 ? "" : " (" + quiet.unsaid + " similar warnings suppressed)");
        quiet.since = now;
        quiet.unsaid = 0;
    }
}
