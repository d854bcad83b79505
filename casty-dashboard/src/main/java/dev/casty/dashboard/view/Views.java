package dev.casty.dashboard.view;

import static dev.casty.dashboard.view.Json.object;

import dev.casty.ActorSystem;
import dev.casty.dashboard.web.Answer;
import dev.casty.dashboard.web.Query;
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
    private static final int MOST_HANDLERS = 500;

    private final Inspector inspector;
    private final EventHistory events;
    private final MessageFlow flow;
    private final Optional<Nodes> nodes;
    private final Map<String, Function<Query, Optional<Object>>> views = new LinkedHashMap<>();

    public Views(ActorSystem system) {
        inspector = system.inspector();
        events = new EventHistory(system);
        flow = new MessageFlow(system);
        views.put("/api/overview", query -> Optional.of(overview()));
        views.put("/api/actors", query -> Optional.of(actors(query)));
        views.put("/api/actor", this::actor);
        views.put("/api/history", this::history);
        views.put("/api/handlers", query -> Optional.of(handlers()));
        views.put("/api/events", query -> Optional.of(events(query)));
        views.put("/api/flow", query -> Optional.of(flow.look()));
        views.put("/api/cluster", query -> cluster());
        nodes = inspector.others().map(others -> new Nodes(others, system.name(), this::answerForThisNode));
    }

    /** Returns the requested view. The {@code node} parameter selects another node of the cluster. */
    public Answer answer(Query query) {
        return nodes.filter(each -> each.isForOther(query))
                .map(each -> each.ask(query))
                .orElseGet(() -> answerForThisNode(query));
    }

    private Answer answerForThisNode(Query query) {
        var view = views.get(query.path());
        if (view == null) {
            return Answer.notFound("unknown view; the available views are " + String.join(", ", views.keySet()));
        }
        return view.apply(query)
                .map(found -> Answer.json(Json.write(found)))
                .orElseGet(() -> Answer.notFound(
                        query.text("path").isEmpty()
                                ? "this system is not part of a cluster"
                                : "nothing was found for " + query.text("path")));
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
                                .failures(events.repeated())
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

    private Object actors(Query query) {
        var found = inspector.actors(new ActorQuery(
                query.text("parent"),
                query.text("text"),
                query.text("type"),
                query.text("troubled").equals("true"),
                query.text("order").equals("waiting") ? Order.WAITING : Order.PATH,
                query.number("from", 0),
                query.number("limit", ActorQuery.all().limit())));
        return object(
                "found",
                found.found(),
                "actors",
                found.actors().stream().map(Shapes::of).toList());
    }

    private Optional<Object> actor(Query query) {
        return inspector.actor(query.text("path")).join().map(this::actor);
    }

    private Object actor(ActorReport actor) {
        var failure = actor.failure();
        var shape = Shapes.of(actor.summary());
        shape.putAll(object(
                "answered", actor.answered(),
                "handler", actor.handler() == null ? null : Shapes.of(actor.handler()),
                "stack", actor.stack(),
                "waitedForBy", actor.waitedForBy().stream().map(Shapes::of).toList(),
                "capacity", actor.capacity(),
                "failure", failure == null ? null : object("cause", failure.cause(), "message", failure.message()),
                "behaviors", actor.behaviors(),
                "stashed", actor.stashed(),
                "timers", actor.timers().stream().map(Views::timer).toList(),
                "state", actor.state().stream().map(Shapes::of).toList(),
                "stateNote", actor.stateNote(),
                "events", events.last(actor.summary().path())));
        return shape;
    }

    private static Map<String, @Nullable Object> timer(ActorReport.Timer timer) {
        return object("message", timer.message(), "due", timer.due(), "interval", timer.interval());
    }

    private Optional<Object> history(Query query) {
        return inspector.history(query.text("path")).join().map(Views::history);
    }

    private static Object history(StateHistory history) {
        return object(
                "type", history.type(),
                "omitted", history.omitted(),
                "pending", Shapes.of(history.pending()),
                "steps",
                        history.steps().stream()
                                .map(each -> object(
                                        "number", each.number(),
                                        "whole", each.whole(),
                                        "bytes", each.bytes(),
                                        "note", each.note(),
                                        "changed",
                                                each.changed().stream()
                                                        .map(Shapes::of)
                                                        .toList()))
                                .toList());
    }

    private Optional<Object> cluster() {
        return inspector.cluster().join().map(Views::cluster);
    }

    private static Object cluster(ClusterReport cluster) {
        var shape = replicated(cluster);
        shape.putAll(object(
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
        return shape;
    }

    private Object handlers() {
        var all = inspector.handlers();
        return object(
                "found",
                all.size(),
                "handlers",
                all.stream().limit(MOST_HANDLERS).map(Shapes::of).toList());
    }

    private Object events(Query query) {
        return object("counts", events.counts(), "last", events.last(query.text("path")));
    }

    @Override
    public void close() {
        events.close();
        flow.close();
    }
}
