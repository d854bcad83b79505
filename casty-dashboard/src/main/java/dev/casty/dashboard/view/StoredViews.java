package dev.casty.dashboard.view;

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
        var actors = page.actors().stream()
                .map(each -> object("path", each.path(), "type", each.type(), "node", each.node()))
                .toList();
        return object("actors", actors, "next", page.next(), "gaps", page.gaps());
    }

    Optional<Object> state(Request request) {
        return Futures.result(inspector.operations().state(request.required("path")))
                .map(StoredViews::state);
    }

    private static Object state(ActorState state) {
        var events = state.events().stream()
                .map(each -> object("position", each.position(), "type", each.type()))
                .toList();
        return object(
                "path", state.path(),
                "type", state.type(),
                "node", state.node(),
                "inMemory", state.inMemory(),
                "deleted", state.deleted(),
                "fields", state.fields().stream().map(JsonViews::of).toList(),
                "history", state.history().stream().map(StoredViews::change).toList(),
                "requests", state.requests().stream().map(StoredViews::request).toList(),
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
                "steps", history.steps().stream().map(StoredViews::step).toList());
    }

    private static Map<String, @Nullable Object> step(StateHistory.Step step) {
        return object(
                "number", step.number(),
                "whole", step.whole(),
                "bytes", step.bytes(),
                "note", step.note(),
                "changed", step.changed().stream().map(JsonViews::of).toList());
    }
}
