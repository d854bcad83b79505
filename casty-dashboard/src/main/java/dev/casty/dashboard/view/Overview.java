package dev.casty.dashboard.view;

import static dev.casty.dashboard.web.Json.array;
import static dev.casty.dashboard.web.Json.object;

import dev.casty.ActorSystem;
import dev.casty.Cancellable;
import dev.casty.dashboard.metrics.MetricsRecorder;
import dev.casty.dashboard.web.Request;
import dev.casty.dashboard.web.StatusException;
import dev.casty.inspect.Inspector;
import dev.casty.inspect.JournalSummary;
import dev.casty.inspect.SystemReport.ClassReport;
import dev.casty.pool.PoolStatus;
import dev.casty.schedule.ScheduleStatus;
import java.time.Duration;
import java.util.Optional;

/** One node's problems, totals and metrics. It responds even while the journal doesn't. */
final class Overview implements AutoCloseable {
    /** Shorter than the timeout of a request from another node. */
    private static final Duration JOURNAL_TIMEOUT = Duration.ofSeconds(3);

    private static final int DEFAULT_MINUTES = 5;

    private final Inspector inspector;
    private final EventHistory events;
    private final MetricsRecorder metrics;
    private final FailureCounts failures = new FailureCounts();
    private final Cancellable registration;
    private final SlowReads<Optional<JournalSummary>> summaries = new SlowReads<>();

    Overview(ActorSystem system, EventHistory events) {
        this.events = events;
        inspector = system.inspector();
        registration = system.listen(failures);
        metrics = MetricsRecorder.start(system);
    }

    Object snapshot(Request request) {
        var system = inspector.system();
        var handlers = inspector.handlers();
        var cluster = inspector.cluster().join();
        var runtime = Runtime.getRuntime();
        var findings = new Findings().health(system.health());
        cluster.ifPresent(report -> findings.deadNodes(inspector.deadNodes(), report, system.time()));
        var journal = readJournal(findings);
        findings.handlers(handlers)
                .journal(system.health().ready() ? journal : Optional.empty())
                .failures(events.recurringFailures())
                .cluster(cluster)
                .classes(system.classes());
        return object(
                "name", system.name(),
                "time", system.time(),
                "ready", system.health().ready(),
                "durable", system.durable(),
                "actors", system.actors(),
                "running", handlers.size(),
                "heap", object("used", runtime.totalMemory() - runtime.freeMemory(), "most", runtime.maxMemory()),
                "journal", journal.map(Overview::journal).orElse(null),
                "findings", findings.worstFirst(),
                "classes", array(system.classes(), Overview::actorClass),
                "schedules", array(inspector.schedules(), Overview::schedule),
                "pools", array(inspector.pools(), Overview::pool),
                "roles",
                        inspector
                                .roles()
                                .map(each -> each.stream().sorted().toList())
                                .orElse(null),
                "zone", inspector.zone().orElse(null),
                "failures", failures.byClass(),
                "replicated", cluster.map(ClusterJson::replicated).orElse(null),
                "events", events.counts(),
                "metrics", metrics.snapshot(request.number("minutes", DEFAULT_MINUTES)));
    }

    private Optional<JournalSummary> readJournal(Findings findings) {
        try {
            return summaries.await(this, JOURNAL_TIMEOUT, inspector::journal);
        } catch (StatusException e) {
            findings.unreadableJournal(String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private static Object actorClass(ClassReport report) {
        return object(
                "name", report.name(),
                "actors", report.actors(),
                "waiting", report.waiting(),
                "troubled", report.troubled());
    }

    private static Object schedule(ScheduleStatus schedule) {
        return object(
                "name", schedule.name(),
                "cron", schedule.cron().toString(),
                "last", schedule.last().orElse(null),
                "next", schedule.next().orElse(null),
                "running", schedule.running());
    }

    private static Object pool(PoolStatus pool) {
        return object("name", pool.name(), "size", pool.size(), "busy", pool.busy(), "queued", pool.queued());
    }

    private static Object journal(JournalSummary journal) {
        return object(
                "place", journal.place(),
                "states", journal.states(),
                "segments", journal.segments(),
                "bytes", journal.bytes(),
                "neededBytes", journal.neededBytes(),
                "roomBytes", journal.roomBytes());
    }

    @Override
    public void close() {
        registration.cancel();
        metrics.close();
    }
}
