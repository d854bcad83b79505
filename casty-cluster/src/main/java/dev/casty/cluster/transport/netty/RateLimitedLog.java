package dev.casty.cluster.transport.netty;

import dev.casty.runtime.time.RateLimit;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs each kind of warning at most every 10 s, so that a peer can't flood the log. Event loop only. */
final class RateLimitedLog {
    private static final Logger LOG = LoggerFactory.getLogger(NettyTransport.class);

    private final String node;
    private final Map<String, RateLimit> limits = new HashMap<>();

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
        int suppressed = limits.computeIfAbsent(kind, _ -> new RateLimit(1, Duration.ofSeconds(10)))
                .take(System.nanoTime());
        if (suppressed >= 0) {
            LOG.warn(
                    "{}: {}{}", node, what, suppressed == 0 ? "" : " (" + suppressed + " similar warnings suppressed)");
        }
    }
}
