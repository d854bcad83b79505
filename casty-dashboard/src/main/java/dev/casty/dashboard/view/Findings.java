package dev.casty.dashboard.view;

import static dev.casty.dashboard.web.Json.object;

import dev.casty.Health;
import dev.casty.inspect.ClusterReport;
import dev.casty.inspect.JournalSummary;
import dev.casty.inspect.RunningHandler;
import dev.casty.inspect.SystemReport.ClassReport;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the problems that the dashboard's overview lists, such as deadlocks, slow handlers and missing replicas. */
final class Findings {
    // The severities as the JSON API spells them.
    private static final String ERROR = "bad";
    private static final String WARNING = "doubtful";

    /** The default ask timeout. */
    private static final Duration SLOW_HANDLER_THRESHOLD = Duration.ofSeconds(5);

    /** The range of the charts. A node that was replaced at another address never returns. */
    private static final Duration DEATH_RETENTION = Duration.ofHours(1);

    private static final int MAILBOX_THRESHOLD = 10_000;
    private static final int REPLICA_LAG_THRESHOLD = 10_000;
    private static final int MAX_PER_KIND = 10;
    private static final long LOW_DISK_BYTES = 256L << 20;

    private static final long MEGABYTE = 1 << 20;

    private final List<Map<String, @Nullable Object>> errors = new ArrayList<>();
    private final List<Map<String, @Nullable Object>> warnings = new ArrayList<>();

    List<Map<String, @Nullable Object>> worstFirst() {
        return Stream.concat(errors.stream(), warnings.stream()).toList();
    }

    Findings health(Health health) {
        for (var each : health.reasons()) {
            var finding = add(each.isWarning() ? WARNING : ERROR, each.text(), "health", "");
            finding.put("since", each.since());
        }
        return this;
    }

    Findings handlers(List<RunningHandler> handlers) {
        Deadlocks.of(handlers)
                .forEach(circle -> add(
                        ERROR,
                        "deadlock: these actors wait for each other: " + String.join(" → ", circle) + " → "
                                + circle.getFirst(),
                        "circle",
                        ""));
        handlers.stream()
                .filter(each -> each.time().compareTo(SLOW_HANDLER_THRESHOLD) >= 0)
                .filter(each -> each.waitsFor() == null || !each.waitsFor().inCircle())
                .limit(MAX_PER_KIND)
                .forEach(each -> add(
                        WARNING,
                        each.path() + " has been busy with "
                                + (each.message().isEmpty()
                                        ? "its recovery, its constructor or a hook"
                                        : each.message())
                                + " for "
                                + each.time().toSeconds() + " s",
                        "actor",
                        each.path()));
        return this;
    }

    Findings journal(Optional<JournalSummary> journal) {
        journal.filter(each -> each.roomBytes() >= 0 && each.roomBytes() < LOW_DISK_BYTES)
                .ifPresent(each -> add(
                        WARNING,
                        "the disk of the journal, " + each.place() + ", has "
                                + (each.roomBytes() < MEGABYTE ? "no" : each.roomBytes() / MEGABYTE + " MiB of")
                                + " free space",
                        "journal",
                        ""));
        return this;
    }

    void unreadableJournal(String reason) {
        add(ERROR, "stored state can't be read: " + reason, "journal", "");
    }

    Findings failures(List<EventHistory.RecordedEvent> failures) {
        failures.stream().limit(MAX_PER_KIND).forEach(each -> {
            var failure = each.description();
            var text = each.path() + " has failed " + number(each.count()) + " times"
                    + (failure.message().isEmpty() ? "" : " with " + failure.message()) + ": " + failure.what();
            var finding = add(WARNING, text, "failure", each.path());
            finding.put("last", each.time());
        });
        return this;
    }

    /** Names the nodes that have died recently, and earlier ones while the cluster still misses them. */
    Findings deadNodes(Map<String, Instant> deaths, ClusterReport cluster, Instant now) {
        var absentFounders = cluster.members().stream()
                .filter(each -> !each.alive())
                .map(ClusterReport.Member::address)
                .toList();
        deaths.entrySet().stream()
                .filter(each -> each.getValue().plus(DEATH_RETENTION).isAfter(now)
                        || absentFounders.contains(each.getKey())
                        || !cluster.missing().isEmpty())
                .sorted(Map.Entry.<String, Instant>comparingByValue().reversed())
                .limit(MAX_PER_KIND)
                .forEach(each -> {
                    var text = "the node " + each.getKey() + " was declared dead: it has crashed, or can't be reached";
                    add(WARNING, text, "node", each.getKey()).put("since", each.getValue());
                });
        return this;
    }

    Findings cluster(Optional<ClusterReport> report) {
        report.ifPresent(cluster -> {
            for (var each : cluster.missing()) {
                // Each owner reports only its own actors. The page sums the counts of otherwise equal findings.
                var finding = add(
                        WARNING,
                        "replicated actors are missing a replica"
                                + (each.node().isEmpty()
                                        ? ": there are too few nodes"
                                        : " on " + each.node() + ", which is unreachable or lagging"),
                        "cluster",
                        "");
                finding.put("count", each.actors());
            }
            cluster.replicas().stream()
                    .filter(each -> each.behind() >= REPLICA_LAG_THRESHOLD)
                    .forEach(each -> add(
                            WARNING,
                            each.node() + " is " + number(each.behind()) + " changes of replicated actors behind",
                            "cluster",
                            ""));
        });
        return this;
    }

    Findings classes(List<ClassReport> classes) {
        for (var each : classes) {
            if (each.troubled() > 0) {
                add(
                        ERROR,
                        number(each.troubled()) + " of " + number(each.actors()) + " " + each.name()
                                + " have failed and are waiting to restart",
                        "troubled",
                        each.name());
            }
            if (each.waiting() >= MAILBOX_THRESHOLD) {
                add(
                        WARNING,
                        number(each.waiting()) + " messages are waiting in the mailboxes of " + each.name(),
                        "waiting",
                        each.name());
            }
        }
        return this;
    }

    private static String number(long value) {
        return String.format(Locale.ROOT, "%,d", value);
    }

    /**
     * Adds a finding, and returns it so that the caller can put further fields into it.
     *
     * @param about the kind of target, which determines the view that the finding links to
     */
    private Map<String, @Nullable Object> add(String severity, String text, String about, String target) {
        var finding = object("severity", severity, "text", text, "about", about, "target", target);
        (severity.equals(ERROR) ? errors : warnings).add(finding);
        return finding;
    }
}
