package dev.casty.runtime.readmodel.projection;

import dev.casty.Health;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.storage.readmodel.LogStore;
import dev.casty.runtime.time.IdleBackoff;
import dev.casty.spi.ActorType;
import dev.casty.stream.ProjectionStatus;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.Measure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reconciles the event log, applies its retention, and measures its projections. One thread calls {@link #step}. */
final class LogUpkeep {
    private static final Logger LOG = LoggerFactory.getLogger(LogUpkeep.class);
    private static final Measure LAG = Measure.level(
            "casty.projection.lag", "seconds", "The age of the oldest logged event that a projection has yet to pass.");
    private static final Measure BEHIND =
            Measure.level("casty.projection.behind", "events", "Logged events that a projection has yet to pass.");

    /** A simulation would spend most of its time measuring. */
    private static final Duration SIMULATED_INTERVAL = Duration.ofHours(1);

    private static final Duration INTERVAL = Duration.ofSeconds(5);
    /** A measurement takes several statements, so an idle log gets one for this many polls. */
    private static final int POLLS_PER_STEP = 6;

    private static final Duration PURGE_INTERVAL = Duration.ofMinutes(1);
    private static final int MAX_PURGES_PER_STEP = 20;
    private static final Duration LAGGING_AFTER = Duration.ofMinutes(5);

    private final LogStore log;
    private final Platform platform;
    private final IdleBackoff polls;
    private final Predicate<String> runsHere;
    private final Map<String, Duration> retentions = new ConcurrentSkipListMap<>();

    private volatile List<ProjectionStatus> last = List.of();
    private volatile List<Health.Reason> suspensions = List.of();
    private volatile List<Health.Reason> omissions = List.of();
    private volatile Health.@Nullable Reason mismatch;
    private volatile boolean isKnown = true;
    private long nextPurgeNanos;

    LogUpkeep(LogStore log, Platform platform, Predicate<String> runsHere, IdleBackoff polls) {
        this.polls = polls;
        this.runsHere = runsHere;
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
            reconcile();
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
        if (!platform.isProduction()) {
            return SIMULATED_INTERVAL.toNanos();
        }
        boolean isIdle = isKnown && mismatch == null && last.stream().allMatch(each -> each.behind() == 0);
        return Math.max(INTERVAL.toNanos(), isIdle ? POLLS_PER_STEP * polls.pauseNanos() : 0);
    }

    /** The health reason leaves out the details, because health reports are often public. */
    private void reconcile() {
        var problem = log.reconcile();
        if (problem.isEmpty()) {
            mismatch = null;
        } else if (mismatch == null) {
            LOG.error("The event log doesn't match its database: {}", problem.get());
            mismatch = Health.Reason.warning(
                    "the event log doesn't match its database; the log has the cause",
                    platform.clock().instant());
        }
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
        var progress = log.progress();
        var status = progress.stream().map(this::statusOf).toList();
        suspensions = progress.stream()
                .flatMap(each -> suspensionOf(each).stream())
                .map(text -> warning(text, suspensions))
                .toList();
        reportOmissions(progress);
        last = status;
        isKnown = true;
        return status;
    }

    private synchronized void reportOmissions(List<LogStore.Progress> progress) {
        omissions = progress.stream()
                .flatMap(each -> omissionsOf(each).stream())
                .map(this::reportOmission)
                .toList();
    }

    private static List<String> omissionsOf(LogStore.Progress progress) {
        var texts = new ArrayList<String>();
        if (!progress.ignoredComponents().isEmpty()) {
            texts.add("the projection " + progress.name() + " has applied events without their components "
                    + progress.ignoredComponents() + ", which its release lacked. If it uses them, rebuild it once all"
                    + " processes have them");
        }
        if (!progress.missedEvents().isEmpty()) {
            texts.add("the projection " + progress.name() + " has passed events of " + progress.missedEvents()
                    + " before it had a handler for them. Rebuild it once all processes have the handler");
        }
        return texts;
    }

    private Health.Reason reportOmission(String text) {
        var reason = warning(text, omissions);
        if (!omissions.contains(reason)) {
            LOG.warn("A report may be wrong, because {}", text);
        }
        return reason;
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
                suspensionOf(progress).orElse(progress.error()));
    }

    private static Optional<String> suspensionOf(LogStore.Progress progress) {
        return Optional.ofNullable(progress.suspension()).map(each -> each.describe(progress.name()));
    }

    /** A warning that is already known keeps its time. */
    private Health.Reason warning(String text, List<Health.Reason> known) {
        var current = Health.Reason.warning(text, platform.clock().instant());
        return known.stream()
                .filter(each -> each.text().equals(current.text()))
                .findFirst()
                .orElse(current);
    }

    List<Figure> figures() {
        return last.stream()
                .flatMap(each -> Stream.of(
                        LAG.of("projection", each.name(), isKnown ? each.lag().toMillis() / 1_000.0 : Double.NaN),
                        BEHIND.of("projection", each.name(), isKnown ? (double) each.behind() : Double.NaN)))
                .toList();
    }

    List<Health.Reason> health() {
        var suspended = suspensions;
        var lagging = last.stream()
                .filter(each -> each.lag().compareTo(LAGGING_AFTER) >= 0)
                .filter(each ->
                        suspended.stream().noneMatch(reason -> reason.text().equals(each.error())))
                .map(each -> Health.Reason.warning(
                        describeLag(each), platform.clock().instant().minus(each.lag())));
        return Stream.of(Stream.ofNullable(mismatch), suspended.stream(), omissions.stream(), lagging)
                .flatMap(each -> each)
                .toList();
    }

    /** A removal discards the position, so it is no advice for a projection that is merely slow or failing. */
    private String describeLag(ProjectionStatus status) {
        var lag = "the projection " + status.name()
                + (status.progress() < 1 ? " is being built" : " is more than five minutes behind");
        return runsHere.test(status.name()) || !status.error().isEmpty()
                ? lag
                : lag
                        + ", and this process doesn't run it. Remove it only if its class was deleted for good. Until"
                        + " then, the log keeps the events that it has not read";
    }
}
