package dev.casty.dashboard.view;

import static dev.casty.dashboard.web.Json.array;
import static dev.casty.dashboard.web.Json.object;

import dev.casty.dashboard.web.Futures;
import dev.casty.dashboard.web.Request;
import dev.casty.inspect.ActorState;
import dev.casty.inspect.Inspector;
import dev.casty.inspect.StateHistory;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The views of what the journal stores. They include passivated actors, and never activate one. */
final class StoredViews {
    private static final int SEARCH_LIMIT = 50;
    private static final Duration HISTORY_TIMEOUT = Duration.ofSeconds(30);

    private final Inspector inspector;
    private final SlowReads<Optional<StateHistory>> histories = new SlowReads<>();

    StoredViews(Inspector inspector) {
        this.inspector = inspector;
    }

    Object search(Request request) {
        var page = Futures.result(
                inspector.operations().search(request.text("text"), request.text("cursor"), SEARCH_LIMIT));
        var actors =
                array(page.actors(), each -> object("path", each.path(), "type", each.type(), "node", each.node()));
        return object("actors", actors, "next", page.next(), "gaps", page.gaps());
    }

    Optional<Object> state(Request request) {
        return Futures.result(inspector.operations().state(request.required("path")))
                .map(StoredViews::state);
    }

    private static Object state(ActorState state) {
        var events = array(state.events(), each -> object("position", each.position(), "type", each.type()));
        return object(
                "path", state.path(),
                "type", state.type(),
                "node", state.node(),
                "inMemory", state.inMemory(),
                "deleted", state.deleted(),
                "fields", array(state.fields(), JsonViews::of),
                "history", array(state.history(), StoredViews::change),
                "requests", array(state.requests(), StoredViews::request),
                "events", events,
                "note", state.note());
    }

    private static Object change(ActorState.Change change) {
        var json = step(change.step());
        json.putAll(object("time", change.time(), "message", change.message(), "parts", change.parts()));
        return json;
    }

    private static Object request(ActorState.HandledRequest request) {
        return object(
                "kind", request.kind(),
                "message", request.message(),
                "outcome", request.outcome(),
                "expires", request.expires());
    }

    Optional<Object> history(Request request) {
        var path = request.required("path");
        return histories
                .await(path, HISTORY_TIMEOUT, () -> inspector.history(path))
                .map(StoredViews::history);
    }

    private static Object history(StateHistory history) {
        return object(
                "type", history.type(),
                "omitted", history.omitted(),
                "pending", JsonViews.of(history.pending()),
                "steps", array(history.steps(), StoredViews::step));
    }

    private static Map<String, @Nullable Object> step(StateHistory.Step step) {
        return object(
                "number", step.number(),
                "whole", step.whole(),
                "bytes", step.bytes(),
                "note", step.note(),
                "changed", array(step.changed(), JsonViews::of));
    }
}
