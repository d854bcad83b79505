package dev.casty.runtime.readmodel.projection;

import dev.casty.Health;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.storage.readmodel.LogStore;
import dev.casty.spi.ActorType;
import dev.casty.stream.ProjectionStatus;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.Measure;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the retention of the event log, and measures the lag of its projections. One thread calls {@link #step}. */
final class LogUpkeep {
    private static final Logger LOG = LoggerFactory.getLogger(LogUpkeep.class);
    private static final Measure LAG = Measure.level(
            "casty.projection.lag", "seconds", "The age of the oldest logged event that a projection has yet to pass.");
    private static final Measure BEHIND =
            Measure.level("casty.projection.behind", "events", "Logged events that a projection has yet to pass.");

    /** A simulation would spend most of its time measuring. */
    private static final Duration SIMULATED_INTERVAL = Duration.ofHours(1);

    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration PURGE_INTERVAL = Duration.ofMinutes(1);
    private static final int MAX_PURGES_PER_STEP = 20;
    private static final Duration LAGGING_AFTER = Duration.ofMinutes(5);

    private final LogStore log;
    private final Platform platform;
    private final Map<String, Duration> retentions = new ConcurrentSkipListMap<>();

    private volatile List<ProjectionStatus> last = List.of();
    private volatile boolean isKnown = true;
    private long nextPurgeNanos;

    LogUpkeep(LogStore log, Platform platform) {
        this.log = log;
        this.platform = platform;
        nextPurgeNanos = platform.clock().nanoTime();
    }

    /** Returns whether the class logs its events. */
    boolean add(ActorType<?, ?> type) {
        var retention = type.events() == null ? null : type.events().logRetention();
        if (retention != null && retention.toMillis() < Long.MAX_VALUE) {
            retentions.put(type.stableName(), retention);
        }
        return retention != null;
    }

    long step() {
        try {
            status();
            if (platform.clock().nanoTime() - nextPurgeNanos >= 0) {
                purge();
            }
        } catch (RuntimeException e) {
            if (isKnown) {
                LOG.warn("The event log can't be measured or purged, which will be retried: {}", e.getMessage());
            }
            isKnown = false;
        }
        return (platform.isProduction() ? INTERVAL : SIMULATED_INTERVAL).toNanos();
    }

    private void purge() {
        boolean isDone = true;
        for (var each : retentions.entrySet()) {
            long before = platform.clock().wallMillis() - each.getValue().toMillis();
            int steps = 0;
            while (steps < MAX_PURGES_PER_STEP && log.purge(each.getKey(), before)) {
                steps++;
            }
            isDone &= steps < MAX_PURGES_PER_STEP;
        }
        nextPurgeNanos = platform.clock().nanoTime() + (isDone ? PURGE_INTERVAL.toNanos() : 0);
    }

    /** Reads the current status. Any thread. */
    List<ProjectionStatus> status() {
        var status = log.progress().stream().map(this::statusOf).toList();
        last = status;
        isKnown = true;
        return status;
    }

    private ProjectionStatus statusOf(LogStore.Progress progress) {
        long lagMillis =
                progress.oldestMillis() == 0 ? 0 : Math.max(0, platform.clock().wallMillis() - progress.oldestMillis());
        return new ProjectionStatus(
                progress.name(),
                Math.max(0, progress.end() - progress.position()),
                Duration.ofMillis(lagMillis),
                progress.position() >= Math.min(progress.target(), progress.end())
                        ? 1
                        : (double) progress.position() / progress.target(),
                progress.error());
    }

    List<Figure> figures() {
        return last.stream()
                .flatMap(each -> Stream.of(
                        LAG.of("projection", each.name(), isKnown ? each.lag().toMillis() / 1_000.0 : Double.NaN),
                        BEHIND.of("projection", each.name(), isKnown ? (double) each.behind() : Double.NaN)))
                .toList();
    }

    List<Health.Reason> health() {
        return last.stream()
                .filter(each -> each.lag().compareTo(LAGGING_AFTER) >= 0)
                .map(each -> Health.Reason.warning(
                        "the projection " + each.name()
                                + (each.progress() < 1
                                        ? " is being built"
                                        : " is more than five minutes behind; if no release runs it any more, remove"
                                                + " it"),
                        platform.clock().instant().minus(each.lag())))
                .toList();
    }
}
