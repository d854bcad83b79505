package dev.casty.dashboard.view;

import static dev.casty.dashboard.web.Json.array;
import static dev.casty.dashboard.web.Json.object;

import dev.casty.ActorSystem;
import dev.casty.dashboard.web.Futures;
import dev.casty.dashboard.web.Request;
import dev.casty.dashboard.web.Response;
import dev.casty.dashboard.web.StatusException;
import dev.casty.inspect.LoggedEvent;
import dev.casty.journal.JournalException;
import dev.casty.stream.ProjectionStatus;
import java.time.Duration;

/** The views of sagas, projections and the event log. Every node answers them for the whole cluster. */
final class DataViews {
    private static final Duration SCAN_TIMEOUT = Duration.ofSeconds(25);
    private static final int EVENTS_PER_PAGE = 50;

    private final ActorSystem system;
    private final SlowReads<Object> scans = new SlowReads<>();

    DataViews(ActorSystem system) {
        this.system = system;
    }

    Object sagas() {
        return scans.await(
                "the sagas",
                SCAN_TIMEOUT,
                () -> new SagaScan().run(system.inspector().operations()));
    }

    Object data() {
        try {
            return object(
                    "projections", array(system.projections().status(), DataViews::projection),
                    "versions", system.inspector().operations().stateVersions());
        } catch (JournalException e) {
            throw new StatusException(Response.UNAVAILABLE, Futures.reason(e));
        }
    }

    Object log(Request request) {
        var cursor = request.text("cursor");
        if (!cursor.matches("[0-9]{0,18}")) {
            throw new IllegalArgumentException("cursor must be the value of next in an earlier response");
        }
        var events = Futures.result(system.inspector()
                .operations()
                .loggedEvents(
                        request.required("path"), cursor.isEmpty() ? 0 : Long.parseLong(cursor), EVENTS_PER_PAGE));
        return object(
                "events",
                array(events, DataViews::event),
                "next",
                events.size() < EVENTS_PER_PAGE
                        ? ""
                        : String.valueOf(events.getLast().id()));
    }

    private static Object projection(ProjectionStatus status) {
        return object(
                "name", status.name(),
                "behind", status.behind(),
                "lag", status.lag(),
                "percent", (int) (100 * status.progress()),
                "error", status.error());
    }

    private static Object event(LoggedEvent event) {
        return object("type", event.type(), "position", event.position(), "time", event.time());
    }
}
