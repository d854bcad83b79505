package dev.casty.dashboard.view;

import static dev.casty.dashboard.view.Json.object;

import dev.casty.ActorSystem;
import dev.casty.dashboard.web.Request;
import dev.casty.dashboard.web.Response;
import dev.casty.inspect.ActorQuery;
import dev.casty.inspect.ActorQuery.Order;
import dev.casty.inspect.ActorReport;
import dev.casty.inspect.ClusterReport;
import dev.casty.inspect.Inspector;
import dev.casty.inspect.JournalSummary;
import dev.casty.inspect.StateHistory;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The dashboard's JSON endpoints under {@code /api/}. Each view is computed on request. */
public final class Views implements AutoCloseable {
    private static final int MAX_HANDLERS = 500;

    private final Inspector inspector;
    private final EventHistory events;
    private final MessageFlow flow;
    private final Optional<NodeProxy> proxy;
    private final Map<String, Function<Request, Optional<Object>>> views = new LinkedHashMap<>();

    public Views(ActorSystem system) {
        inspector = system.inspector();
        events = new EventHistory(system);
        flow = new MessageFlow(system);
        views.put("/api/overview", request -> Optional.of(overview()));
        views.put("/api/actors", request -> Optional.of(actors(request)));
        views.put("/api/actor", this::actor);
        views.put("/api/history", this::history);
        views.put("/api/handlers", request -> Optional.of(handlers()));
        views.put("/api/events", request -> Optional.of(events(request)));
        views.put("/api/flow", request -> Optional.of(flow.snapshot()));
        views.put("/api/cluster", request -> cluster());
        proxy = inspector.others().map(others -> new NodeProxy(others, system.name(), this::respondLocally));
    }

    /** Returns the requested view. The {@code node} parameter selects another node of the cluster. */
    public Response respond(Request request) {
        return proxy.filter(each -> each.isRemote(request))
                .map(each -> each.forward(request))
                .orElseGet(() -> respondLocally(request));
    }

    private Response respondLocally(Request request) {
        var view = views.get(request.path());
        if (view == null) {
            return Response.notFound("unknown view; the available views are " + String.join(", ", views.keySet()));
        }
        return view.apply(request)
                .map(found -> Response.json(Json.write(found)))
                .orElseGet(() -> Response.notFound(
                        request.text("path").isEmpty()
                                ? "this system is not part of a cluster"
                                : "nothing was found for " + request.text("path")));
    }

    private Object overview() {
        var system = inspector.system();
        var handlers = inspector.handlers();
        var cluster = inspector.cluster().join();
        var runtime = Runtime.getRuntime();
        var journal =
                inspector.journal().exceptionally(closed -> Optional.empty()).join();
        return object(
                "name", system.name(),
                "time", system.time(),
                "ready", system.health().ready(),
                "durable", system.durable(),
                "actors", system.actors(),
                "running", handlers.size(),
                "heap", object("used", runtime.totalMemory() - runtime.freeMemory(), "most", runtime.maxMemory()),
                "journal", journal.map(Views::journal).orElse(null),
                "findings",
                        new Findings()
                                .health(system.health())
                                .handlers(handlers)
                                .journal(system.health().ready() ? journal : Optional.empty())
                                .failures(events.recurringFailures())
                                .cluster(cluster)
                                .classes(system.classes())
                                .worstFirst(),
                "classes",
                        system.classes().stream()
                                .map(each -> object(
                                        "name", each.name(),
                                        "actors", each.actors(),
                                        "waiting", each.waiting(),
                                        "troubled", each.troubled()))
                                .toList(),
                "replicated", cluster.map(Views::replicated).orElse(null),
                "events", events.counts());
    }

    private static Map<String, @Nullable Object> replicated(ClusterReport cluster) {
        return object(
                "ownedActors", cluster.ownedActors(),
                "copies", cluster.copies(),
                "missing",
                        cluster.missing().stream()
                                .map(each -> object("node", each.node(), "actors", each.actors()))
                                .toList(),
                "replicas",
                        cluster.replicas().stream()
                                .map(each -> object(
                                        "node", each.node(),
                                        "changes", each.changes(),
                                        "behind", each.behind()))
                                .toList());
    }

    private static Map<String, @Nullable Object> journal(JournalSummary journal) {
        return object(
                "place", journal.place(),
                "states", journal.states(),
                "segments", journal.segments(),
                "bytes", journal.bytes(),
                "neededBytes", journal.neededBytes(),
                "roomBytes", journal.roomBytes());
    }

    private Object actors(Request request) {
        var found = inspector.actors(new ActorQuery(
                request.text("parent"),
                request.text("text"),
                request.text("type"),
                request.text("troubled").equals("true"),
                request.text("order").equals("waiting") ? Order.WAITING : Order.PATH,
                request.number("from", 0),
                request.number("limit", ActorQuery.all().limit())));
        return object(
                "found",
                found.found(),
                "actors",
                found.actors().stream().map(JsonViews::of).toList());
    }

    private Optional<Object> actor(Request request) {
        return inspector.actor(request.text("path")).join().map(this::actor);
    }

    private Object actor(ActorReport actor) {
        var failure = actor.failure();
        var json = JsonViews.of(actor.summary());
        json.putAll(object(
                "answered", actor.answered(),
                "handler", actor.handler() == null ? null : JsonViews.of(actor.handler()),
                "stack", actor.stack(),
                "waitedForBy", actor.waitedForBy().stream().map(JsonViews::of).toList(),
                "capacity", actor.capacity(),
                "failure", failure == null ? null : object("cause", failure.cause(), "message", failure.message()),
                "behaviors", actor.behaviors(),
                "stashed", actor.stashed(),
                "timers", actor.timers().stream().map(Views::timer).toList(),
                "state", actor.state().stream().map(JsonViews::of).toList(),
                "stateNote", actor.stateNote(),
                "events", events.recent(actor.summary().path())));
        return json;
    }

    private static Map<String, @Nullable Object> timer(ActorReport.Timer timer) {
        return object("message", timer.message(), "due", timer.due(), "interval", timer.interval());
    }

    private Optional<Object> history(Request request) {
        return inspector.history(request.text("path")).join().map(Views::history);
    }

    private static Object history(StateHistory history) {
        return object(
                "type", history.type(),
                "omitted", history.omitted(),
                "pending", JsonViews.of(history.pending()),
                "steps",
                        history.steps().stream()
                                .map(each -> object(
                                        "number", each.number(),
                                        "whole", each.whole(),
                                        "bytes", each.bytes(),
                                        "note", each.note(),
                                        "changed",
                                                each.changed().stream()
                                                        .map(JsonViews::of)
                                                        .toList()))
                                .toList());
    }

    private Optional<Object> cluster() {
        return inspector.cluster().join().map(Views::cluster);
    }

    private static Object cluster(ClusterReport cluster) {
        var json = replicated(cluster);
        json.putAll(object(
                "node", cluster.node(),
                "withoutMajority", cluster.withoutMajority(),
                "members",
                        cluster.members().stream()
                                .map(each -> object(
                                        "address", each.address(),
                                        "alive", each.alive(),
                                        "founder", each.founder(),
                                        "share", each.share()))
                                .toList(),
                "changes",
                        cluster.changes().stream()
                                .map(each -> object("time", each.time(), "text", each.text()))
                                .toList()));
        return json;
    }

    private Object handlers() {
        var all = inspector.handlers();
        return object(
                "found",
                all.size(),
                "handlers",
                all.stream().limit(MAX_HANDLERS).map(JsonViews::of).toList());
    }

    private Object events(Request request) {
        return object("counts", events.counts(), "last", events.recent(request.text("path")));
    }

    @Override
    public void close() {
        events.close();
        flow.close();
    }
}
