package dev.casty.tests.reports;

import static dev.casty.tests.reports.Violation.Kind.PROJECTION_STUCK;
import static dev.casty.tests.reports.Violation.Kind.WRONG_HISTORY;
import static dev.casty.tests.reports.Violation.Kind.WRONG_PROJECTION;
import static java.util.stream.Collectors.toMap;

import dev.casty.journal.JournalException;
import dev.casty.stream.ProjectionStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Compares the histories and the projections with the events in the model. */
record LogCheck(Node node, List<ReleaseShape> running, Model model, Database database, Tally tally) {
    private static final Duration AWAIT_STEP = Duration.ofMillis(300);

    void checkHistories() {
        var release = node.release();
        for (var account : model.accounts()) {
            var expected = model.history(account.key());
            if (release.has(Change.ADDS_EVENT_CLASS)
                    || expected.stream().noneMatch(each -> each.type().equals(Event.REFUNDED))) {
                var actual = history(account.key());
                if (model.historiesAfterFailedErasures(account.key()).stream()
                        .noneMatch(each -> asRead(each).equals(actual))) {
                    Violation.requireEqual(
                            WRONG_HISTORY,
                            "the history of " + account.key() + " in release " + release.number(),
                            asRead(expected),
                            actual);
                }
                tally.count("histories");
            }
        }
    }

    private List<List<@Nullable Object>> asRead(List<Event> events) {
        return events.stream().map(each -> each.asReadBy(node.release())).toList();
    }

    private List<List<@Nullable Object>> history(String key) {
        var events = new ArrayList<List<@Nullable Object>>();
        for (var each : node.client.history(key).stream().toList()) {
            var parts = Client.components(each.event());
            parts.addFirst(each.event().getClass().getSimpleName());
            events.add(parts);
        }
        return events;
    }

    /** Once {@code await} has returned true, the lines must be right at once. */
    void checkProjection(ProjectionShape projection) {
        var name = projection.name();
        Patience.until(PROJECTION_STUCK, () -> {
            try {
                if (node.projections().await(name, AWAIT_STEP)) {
                    Violation.requireEqual(
                            WRONG_PROJECTION,
                            "the projection " + name,
                            comparable(projection, model.lines(projection)),
                            comparable(projection, lines(name)));
                    tally.count("projections");
                } else if (mayBeBlocked(projection)
                        && status(name).stream().anyMatch(each -> !each.error().isEmpty())) {
                    tally.count("projections that can't be complete");
                } else {
                    throw new Violation(PROJECTION_STUCK, "await returns false at " + status(name));
                }
            } catch (JournalException e) {
                throw new Violation(PROJECTION_STUCK, "await fails", e);
            }
        });
    }

    private List<ProjectionStatus> status(String name) {
        return node.projections().status().stream()
                .filter(each -> each.name().equals(name))
                .toList();
    }

    /** Returns whether a running release has the projection, but lacks a handler for one of its logged events. */
    private boolean mayBeBlocked(ProjectionShape projection) {
        var name = projection.name();
        boolean hasSales = model.hasIncludedTills(name) && model.hasLogged(Event.SOLD);
        return running.stream()
                .anyMatch(release -> release.projection(name)
                        .filter(each -> (model.hasLogged(Event.REFUNDED) && !release.has(Change.ADDS_EVENT_CLASS))
                                || (hasSales && !each.includesTills()))
                        .isPresent());
    }

    private Map<String, Model.Totals> lines(String projection) {
        var sql = "SELECT substr(id, strpos(id, ' ') + 1), cents, fees, digest FROM shop.line WHERE id LIKE '"
                + projection + " %'";
        return database
                .query(
                        sql,
                        row -> Map.entry(
                                row.getString(1), new Model.Totals(row.getLong(2), row.getLong(3), row.getLong(4))))
                .stream()
                .collect(toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Leaves out the values that depend on which release has handled an event. */
    private Map<String, Model.Totals> comparable(ProjectionShape projection, Map<String, Model.Totals> lines) {
        var name = projection.name();
        var result = new TreeMap<>(lines);
        if (!projection.includesTills() || model.lacksSales(name)) {
            result.keySet().removeIf(each -> each.startsWith("Till "));
        }
        if (model.lacksFees(name)) {
            result.replaceAll((line, totals) -> new Model.Totals(totals.cents(), 0, totals.digest()));
        }
        return result;
    }
}
