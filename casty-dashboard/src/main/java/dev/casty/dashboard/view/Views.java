package dev.casty.dashboard.view;

import static dev.casty.dashboard.web.Json.array;
import static dev.casty.dashboard.web.Json.object;

import dev.casty.ActorSystem;
import dev.casty.dashboard.repair.RepairApi;
import dev.casty.dashboard.web.Futures;
import dev.casty.dashboard.web.Json;
import dev.casty.dashboard.web.NodeProxy;
import dev.casty.dashboard.web.Request;
import dev.casty.dashboard.web.Response;
import dev.casty.inspect.ActorQuery;
import dev.casty.inspect.ActorQuery.Order;
import dev.casty.inspect.ActorReport;
import dev.casty.inspect.Inspector;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The dashboard's JSON endpoints under {@code /api/}. Each view is computed on request. */
public final class Views implements AutoCloseable {
    private static final int MAX_HANDLERS = 500;
    /** Every node answers these for the whole cluster, so they are never forwarded. */
    private static final Set<String> CLUSTER_WIDE =
            Set.of("/api/effects", "/api/search", "/api/nodes", "/api/sagas", "/api/data", "/api/log");

    private final Inspector inspector;
    private final EventHistory events;
    private final MessageFlow flow;
    private final Overview overview;
    private final StoredViews stored;
    private final Optional<NodeProxy> proxy;
    private final Map<String, Function<Request, Optional<Object>>> views = new LinkedHashMap<>();

    public Views(ActorSystem system, RepairApi repairs) {
        inspector = system.inspector();
        events = new EventHistory(system);
        flow = new MessageFlow(system);
        overview = new Overview(system, events);
        stored = new StoredViews(inspector);
        views.put("/api/overview", request -> Optional.of(overview.snapshot(request)));
        views.put("/api/actors", request -> Optional.of(actors(request)));
        views.put("/api/actor", this::actor);
        views.put("/api/history", stored::history);
        views.put("/api/state", stored::state);
        views.put("/api/search", request -> Optional.of(stored.search(request)));
        views.put("/api/effects", request -> Optional.of(repairs.effects(request)));
        views.put("/api/repairs", request -> Optional.of(repairs.jobs(request)));
        views.put("/api/handlers", request -> Optional.of(handlers()));
        views.put("/api/events", request -> Optional.of(events(request)));
        views.put("/api/flow", request -> Optional.of(flow.snapshot()));
        views.put("/api/cluster", request -> inspector.cluster().join().map(ClusterJson::cluster));
        views.put("/api/nodes", request -> Optional.of(nodes()));
        var data = new DataViews(system);
        views.put("/api/sagas", request -> Optional.of(data.sagas()));
        views.put("/api/data", request -> Optional.of(data.data()));
        views.put("/api/log", request -> Optional.of(data.log(request)));
        proxy = inspector.others().map(others -> new NodeProxy(others, system.name()));
        proxy.ifPresent(
                each -> each.serve(request -> repairs.respondToNode(request).orElseGet(() -> respondLocally(request))));
    }

    /** Returns the requested view. The {@code node} parameter selects another node of the cluster. */
    public Response respond(Request request) {
        return proxy.filter(each -> each.isRemote(request) && !CLUSTER_WIDE.contains(request.path()))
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
                        request.path().equals("/api/cluster")
                                ? "this system is not part of a cluster"
                                : nothingFound(request.text("path"))));
    }

    private String nothingFound(String path) {
        var text = "nothing was found for " + path;
        var name = path.replaceFirst("^/", "");
        return proxy.isEmpty() || path.contains(":/")
                ? text
                : text + ". The path of a clustered actor includes its scope, as in shared:/" + name + " or quorum-3:/"
                        + name + "; search for its name to see it";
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
        var json = object("found", found.found(), "actors", array(found.actors(), JsonViews::of));
        if (!request.text("text").isEmpty() && !request.text("stored").equals("false")) {
            json.put("stored", stored.search(request));
        }
        return json;
    }

    private Optional<Object> actor(Request request) {
        return inspector.actor(request.required("path")).join().map(this::actor);
    }

    private Object actor(ActorReport actor) {
        var failure = actor.failure();
        var json = JsonViews.of(actor.summary());
        json.putAll(object(
                "answered", actor.answered(),
                "handler", actor.handler() == null ? null : JsonViews.of(actor.handler()),
                "stack", actor.stack(),
                "waitedForBy", array(actor.waitedForBy(), JsonViews::of),
                "capacity", actor.capacity(),
                "failure", failure == null ? null : object("cause", failure.cause(), "message", failure.message()),
                "behaviors", actor.behaviors(),
                "stashed", actor.stashed(),
                "timers", array(actor.timers(), Views::timer),
                "state", array(actor.state(), JsonViews::of),
                "stateNote", actor.stateNote(),
                "events", events.recent(actor.summary().path())));
        return json;
    }

    private static Map<String, @Nullable Object> timer(ActorReport.Timer timer) {
        return object("message", timer.message(), "due", timer.due(), "interval", timer.interval());
    }

    private Object nodes() {
        return object("nodes", array(Futures.result(inspector.operations().nodes()), ClusterJson::node));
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
        overview.close();
    }
}
