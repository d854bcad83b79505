package dev.casty.dashboard.repair;

import static dev.casty.dashboard.web.Json.object;

import dev.casty.dashboard.web.AuditLog;
import dev.casty.dashboard.web.Futures;
import dev.casty.inspect.RepairResult;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One requested repair, which outlives its HTTP request, and its progress. Thread-safe. */
final class RepairJob {
    private static final RepairResult NOTHING = new RepairResult(0, 0, 0, List.of());

    /** Random, so that a request that a load balancer sends to another node can't match a different job. */
    private final String id =
            HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());

    private final Instant time = Instant.now();
    private final String node;
    private final String operator;
    private final Map<String, String> request;
    private final CompletableFuture<Boolean> stopRequested = new CompletableFuture<>();
    /** Completes after the outcome has been logged. */
    private final CompletableFuture<Map<String, @Nullable Object>> outcome = new CompletableFuture<>();

    private volatile RepairResult progress = NOTHING;
    private volatile String note = "";

    /** Starts a repair without blocking. */
    interface Work {
        /** {@code note} takes what the counts don't show of the progress. */
        CompletableFuture<RepairResult> start(Consumer<RepairResult> progress, Consumer<String> note);
    }

    RepairJob(String node, String operator, Map<String, String> request) {
        this.node = node;
        this.operator = operator;
        this.request = request;
    }

    void run(Work work, AuditLog audit) {
        audit.requested(id, operator, request);
        try {
            var running = work.start(totals -> progress = totals, text -> note = text);
            var _ = running.whenComplete((result, failure) -> end(result, failure, audit));
            var _ = stopRequested.thenRun(() -> running.cancel(false));
        } catch (RuntimeException e) {
            end(progress, e, audit);
            throw e;
        }
    }

    private void end(RepairResult result, @Nullable Throwable failure, AuditLog audit) {
        if (failure == null && result.skipped() > 0 && "erase".equals(request.get("action"))) {
            note = "nothing is stored under this name";
        }
        Map<String, @Nullable Object> json;
        if (failure == null && result.equals(NOTHING) && request.containsKey("id")) {
            json = describe(
                    "incomplete", result, "nothing matched; the effect may have ended or changed since it was listed");
        } else if (failure == null) {
            json = describe(result.isComplete() ? "completed" : "incomplete", result);
        } else if (failure instanceof CancellationException) {
            json = describe("stopped", progress, "the counts may not include the last batch");
        } else {
            json = describe("incomplete", progress, Futures.reason(failure));
        }
        audit.ended(id, operator, json);
        outcome.complete(json);
    }

    private static Map<String, @Nullable Object> describe(String state, RepairResult result, String... moreProblems) {
        return object(
                "state", state,
                "repaired", result.repaired(),
                "skipped", result.skipped(),
                "failed", result.failed(),
                "problems",
                        Stream.concat(result.problems().stream(), Stream.of(moreProblems))
                                .toList());
    }

    String id() {
        return id;
    }

    boolean isRunning() {
        return !outcome.isDone();
    }

    boolean endsWithin(Duration timeout) {
        return Futures.completesWithin(outcome, timeout);
    }

    void stop() {
        stopRequested.complete(true);
    }

    Object toJson() {
        var json = object("job", id, "node", node, "time", time, "operator", operator, "request", request);
        json.putAll(outcome.getNow(describe("running", progress)));
        if (!note.isEmpty()) {
            json.put("note", note);
        }
        return json;
    }
}
