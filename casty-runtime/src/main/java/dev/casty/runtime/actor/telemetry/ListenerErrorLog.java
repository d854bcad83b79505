package dev.casty.runtime.actor.telemetry;

import dev.casty.runtime.time.RateLimit;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs exceptions from listeners at a limited rate, because a broken listener may throw for every message. */
final class ListenerErrorLog {
    private final RateLimit limit = new RateLimit(1, Duration.ofSeconds(10));

    /** Logs a listener's exception, even if the exception's own methods throw. */
    void add(Object listener, Throwable thrown) {
        if (limit.take(System.nanoTime()) < 0) {
            return;
        }
        try {
            Log.LOG.warn(
                    "Listener {} threw an exception; actors are not affected. Fix the listener."
                            + " Further listener failures will not be" + " logged for 10 s",
                    listener.getClass().getName(),
                    thrown);
        } catch (RuntimeException | Error _) {
            Log.LOG.warn(
                    "Listener {} threw a {}; actors are not affected. Fix the listener",
                    listener.getClass().getName(),
                    thrown.getClass().getName());
        }
    }

    /** A holder, because initializing a logger takes longer than starting a system. */
    private static final class Log {
        private static final Logger LOG = LoggerFactory.getLogger(ListenerErrorLog.class);
    }
}
