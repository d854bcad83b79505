package dev.casty.dashboard.repair;

import static dev.casty.dashboard.web.Json.array;
import static dev.casty.dashboard.web.Json.object;

import dev.casty.ActorSystem;
import dev.casty.dashboard.repair.RepairJob.Work;
import dev.casty.dashboard.web.AuditLog;
import dev.casty.dashboard.web.Futures;
import dev.casty.dashboard.web.Json;
import dev.casty.dashboard.web.NodeProxy;
import dev.casty.dashboard.web.Request;
import dev.casty.dashboard.web.Response;
import dev.casty.dashboard.web.WriteAccess;
import dev.casty.dashboard.web.WriteGate;
import dev.casty.inspect.Operations;
import dev.casty.inspect.RepairAction;
import dev.casty.inspect.RepairResult;
import dev.casty.saga.Resolve;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Lists effects and repair jobs, and turns authorized requests into repairs. Thread-safe. */
public final class RepairApi implements AutoCloseable {
    private static final int DEFAULT_LIMIT = 50;
    /** A repair that takes longer is reported as running, and the client polls for its outcome. */
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(2);
    /** Only other nodes can request this path, because HTTP requests are forwarded only below {@code /api/}. */
    private static final String FORWARDED_STOP = "/stop";

    private final ActorSystem system;
    private final DataJobs data;
    private final AuditLog audit = new AuditLog();
    private final RepairJobs jobs = new RepairJobs();

    public RepairApi(ActorSystem system) {
        this.system = system;
        data = new DataJobs(system);
    }

    /** Returns the entry point for repairs by these operators. */
    public WriteGate gate(WriteAccess access) {
        return new WriteGate(access, audit, this::repair);
    }

    /** Serves only this class's views, for an application that doesn't serve the dashboard. */
    public Response respond(Request request) {
        return switch (request.path()) {
            case "/api/effects" -> Response.json(Json.write(effects(request)));
            case "/api/repairs" -> Response.json(Json.write(jobs(request)));
            default -> Response.notFound("unknown view; the available views are /api/effects, /api/repairs");
        };
    }

    /** Returns one page of the effects in the whole cluster. */
    public Object effects(Request request) {
        var page = operations()
                .effects(EffectJson.filter(request), request.text("cursor"), request.number("limit", DEFAULT_LIMIT));
        return EffectJson.of(Futures.result(page), Instant.now());
    }

    /** Returns the job that the request names, or else all of this node's. */
    public Object jobs(Request request) {
        return request.text("job").isEmpty()
                ? object("repairs", array(jobs.newestFirst(), RepairJob::toJson))
                : jobs.get(request.text("job")).toJson();
    }

    private Response repair(String operator, Request request) {
        return request.required("action").equals("stop") ? stop(operator, request) : report(start(operator, request));
    }

    private static Response report(RepairJob job) {
        int status = job.endsWithin(RESPONSE_TIMEOUT) ? Response.OK : Response.ACCEPTED;
        return Response.json(status, Json.write(job.toJson()));
    }

    private RepairJob start(String operator, Request request) {
        var work = work(request);
        var job = new RepairJob(system.name(), operator, request.parameters());
        jobs.add(job);
        job.run(work, audit);
        return job;
    }

    /** Behind a load balancer, the request may arrive at a node other than the job's. */
    private Response stop(String operator, Request request) {
        checkFields(request, List.of("job", "node"));
        var id = request.required("job");
        audit.requested(id, operator, request.parameters());
        var forwarded = new Request(FORWARDED_STOP, Map.of("job", id, "node", request.text("node")));
        return system.inspector()
                .others()
                .map(others -> new NodeProxy(others, system.name()))
                .filter(proxy -> proxy.isRemote(forwarded))
                .map(proxy -> proxy.forward(forwarded))
                .orElseGet(() -> stopLocally(id));
    }

    /** Handles a request if it is a stop that another node has authorized and logged. */
    public Optional<Response> respondToNode(Request request) {
        return request.path().equals(FORWARDED_STOP) ? Optional.of(stopLocally(request.text("job"))) : Optional.empty();
    }

    private Response stopLocally(String id) {
        var job = jobs.get(id);
        job.stop();
        return report(job);
    }

    private Work work(Request request) {
        var action = request.text("action");
        return switch (action) {
            case "retry", "resend", "drop", "fire", "cancel" ->
                onEffects(RepairAction.valueOf(action.toUpperCase(Locale.ROOT)), request);
            case "restart" -> onActor(operations()::restart, request);
            case "passivate" -> onActor(operations()::passivate, request);
            case "erase" -> onActor(operations()::erase, request);
            case "scrub" -> {
                checkFields(request, List.of());
                yield (progress, note) -> operations().scrub();
            }
            case "backup" -> data.backup(only("directory", request));
            case "check-migration", "migrate" -> data.migration(only("type", request), !action.equals("migrate"));
            case "rebuild" -> data.rebuild(only("projection", request));
            case "resume-saga" -> {
                var saga = only("actor", request);
                yield data.onSaga(operations -> operations.resumeSaga(saga));
            }
            case "cancel-saga", "abort-saga" -> {
                var saga = only("actor", request);
                yield data.onSaga(
                        operations -> operations.cancelSaga(saga, "by an operator", action.equals("abort-saga")));
            }
            case "retry-step" -> resolution(Resolve.Action.RETRY, request);
            case "skip-step" -> resolution(Resolve.Action.SKIP, request);
            case "undo-saga" -> resolution(Resolve.Action.UNDO, request);
            default ->
                throw new IllegalArgumentException(
                        "action must be one of retry, resend, drop, fire, cancel, restart, passivate, erase, scrub,"
                                + " backup, check-migration, migrate, rebuild, resume-saga, cancel-saga, abort-saga,"
                                + " retry-step, skip-step, undo-saga, stop, but was '" + action + "'");
        };
    }

    /** The request names the step, so that repeating it, or sending it from an outdated page, can't affect another. */
    private Work resolution(Resolve.Action action, Request request) {
        checkFields(request, List.of("actor", "step"));
        var saga = request.required("actor");
        var decision = new Resolve(request.required("step"), action);
        return data.onSaga(operations -> operations.resolveSaga(saga, decision));
    }

    private Work onEffects(RepairAction action, Request request) {
        checkFields(request, EffectJson.CONDITIONS);
        if (EffectJson.CONDITIONS.stream().noneMatch(request.parameters()::containsKey)) {
            throw new IllegalArgumentException(
                    "a repair must have at least one of " + String.join(", ", EffectJson.CONDITIONS));
        }
        var filter = EffectJson.filter(request);
        return (progress, note) -> operations().repair(action, filter, progress);
    }

    private Work onActor(Function<String, CompletableFuture<RepairResult>> action, Request request) {
        checkFields(request, List.of("actor", "node"));
        var path = request.required("actor");
        var node = request.text("node");
        if (path.startsWith("/") && !node.isEmpty() && !node.equals(system.name())) {
            throw new IllegalArgumentException(path + " is local to " + node
                    + ", so the request must be sent to that node, not to " + system.name());
        }
        return (progress, note) -> action.apply(path);
    }

    private static String only(String field, Request request) {
        checkFields(request, List.of(field));
        return request.required(field);
    }

    /** A misspelled or empty condition must not be ignored, because the repair would then match more than intended. */
    private static void checkFields(Request request, List<String> allowed) {
        for (var name : request.parameters().keySet()) {
            if (!name.equals("action") && !allowed.contains(name)) {
                throw new IllegalArgumentException(request.text("action") + " has no parameter '" + name
                        + "'; it takes " + String.join(", ", allowed));
            }
            request.required(name);
        }
    }

    private Operations operations() {
        return system.inspector().operations();
    }

    /** Stops the running repairs, which could no longer be observed or stopped. */
    @Override
    public void close() {
        jobs.newestFirst().forEach(RepairJob::stop);
    }
}
