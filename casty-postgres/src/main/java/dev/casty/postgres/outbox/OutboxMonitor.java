package dev.casty.postgres.outbox;

import dev.casty.Health;
import dev.casty.postgres.outbox.OutboxCensus.Count;
import dev.casty.runtime.time.RateLimit;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports what keeps messages in the outbox table, in the log and as health warnings. The warnings leave out the
 * causes, because health reports are often public. Any thread may call {@link #health}, and only the poller the other
 * methods.
 */
final class OutboxMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(OutboxPoller.class);

    /** Longer than a reconnect, so that a single failure is no health reason. */
    private static final Duration FAILING_AFTER = Duration.ofSeconds(5);

    private static final Duration STUCK_AFTER = Duration.ofMinutes(1);
    private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);

    private final String table;
    private final OutboxCensus census;
    private final LongSupplier nanoTime;
    private final RateLimit relayWarnings = new RateLimit(1, LOG_INTERVAL);
    private final RateLimit censusWarnings = new RateLimit(1, LOG_INTERVAL);
    private final RateLimit unreadableWarnings = new RateLimit(1, LOG_INTERVAL);
    private final RateLimit stuckWarnings = new RateLimit(1, LOG_INTERVAL);
    private volatile @Nullable Long failingSinceNanos;

    OutboxMonitor(String table, OutboxCensus census, LongSupplier nanoTime) {
        this.table = table;
        this.census = census;
        this.nanoTime = nanoTime;
    }

    void transferFailed(String cause) {
        if (failingSinceNanos == null) {
            failingSinceNanos = nanoTime.getAsLong();
        }
        if (isDue(relayWarnings)) {
            LOG.warn("The outbox {} can't be relayed; its messages are kept and retried. Cause: {}", table, cause);
        }
    }

    void transferSucceeded() {
        failingSinceNanos = null;
    }

    /** Logs the problems that the census has found, each at most once a minute. */
    void logCensus() {
        var failure = census.failure();
        if (failure.isPresent() && isDue(censusWarnings)) {
            LOG.warn("The outbox {} can't be counted, so its gauges are unknown. Cause: {}", table, failure.get());
        }
        census.current().ifPresent(this::log);
    }

    private void log(Count count) {
        if (count.failedRows() > 0 && isDue(unreadableWarnings)) {
            LOG.warn(
                    "The outbox {} has {} unreadable messages, and later messages to their receivers wait. Deploy a"
                            + " version that can read them, or delete their rows. One of them is {}",
                    table,
                    count.failedRows(),
                    count.exampleFailure());
        } else if (count.failedRows() == 0 && isStuck(count) && isDue(stuckWarnings)) {
            LOG.warn(
                    "The outbox {} has {} waiting messages, the oldest for {} s. Its receiver {} may be slow or"
                            + " failing, or the relay may be full. Check the effects of {}, and resend or drop its dead"
                            + " letters",
                    table,
                    count.rows(),
                    count.oldest().toSeconds(),
                    count.firstReceiver(),
                    OutboxRelay.NAME);
        }
    }

    private static boolean isStuck(Count count) {
        return count.oldest().compareTo(STUCK_AFTER) >= 0;
    }

    private boolean isDue(RateLimit warnings) {
        return warnings.take(nanoTime.getAsLong()) >= 0;
    }

    List<Health.Reason> health() {
        var reasons = new ArrayList<Health.Reason>();
        var since = failingSinceNanos;
        var failing = Duration.ofNanos(since == null ? 0 : nanoTime.getAsLong() - since);
        if (failing.compareTo(FAILING_AFTER) >= 0) {
            reasons.add(warning("can't be relayed by this process; the log has the cause", failing));
        }
        var count = census.current().orElse(null);
        if (count == null) {
            if (census.sinceCounted().compareTo(FAILING_AFTER) >= 0) {
                reasons.add(warning("has not been counted, so its backlog is unknown", census.sinceCounted()));
            }
        } else if (count.failedRows() > 0) {
            reasons.add(warning(
                    "has unreadable messages: " + count.failedRows() + "; the log has the cause", count.oldest()));
        } else if (isStuck(count)) {
            reasons.add(warning(
                    "has waiting messages: " + count.rows() + ", the oldest for over a minute", count.oldest()));
        }
        return reasons;
    }

    private static Health.Reason warning(String problem, Duration age) {
        return Health.Reason.warning("the outbox " + problem, Instant.now().minus(age));
    }
}
