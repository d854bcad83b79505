package dev.casty.dashboard.view;

import static dev.casty.dashboard.web.Json.array;
import static dev.casty.dashboard.web.Json.object;

import dev.casty.inspect.Operations;
import dev.casty.inspect.SagaOverview;
import dev.casty.inspect.SagaOverview.Group;
import dev.casty.inspect.SagaOverview.Waiting;
import java.util.Comparator;
import java.util.Locale;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** Counts the sagas by step, and collects those that have waited longest for an operator. Used once. */
final class SagaScan {
    private static final int MAX_WAITING = 100;

    private final TreeSet<Waiting> oldest =
            new TreeSet<>(Comparator.comparing(Waiting::since).thenComparing(Waiting::path));
    private long waitingCount;

    CompletableFuture<Object> run(Operations operations) {
        return operations.sagas(this::add).thenApply(this::toJson);
    }

    private void add(Waiting saga) {
        waitingCount++;
        if (oldest.add(saga) && oldest.size() > MAX_WAITING) {
            oldest.pollLast();
        }
    }

    private Object toJson(SagaOverview overview) {
        return object(
                "groups", array(overview.groups(), SagaScan::group),
                "waiting", array(oldest, SagaScan::waiting),
                "waitingCount", waitingCount,
                "gaps", overview.gaps());
    }

    private static Object group(Group group) {
        return object(
                "type", group.actorType(),
                "phase", group.phase().name().toLowerCase(Locale.ROOT),
                "step", group.step(),
                "count", group.count(),
                "since", group.since(),
                "oldest", group.oldest());
    }

    private static Object waiting(Waiting saga) {
        return object(
                "path", saga.path(),
                "type", saga.actorType(),
                "phase", saga.phase().name().toLowerCase(Locale.ROOT),
                "step", saga.step(),
                "reason", saga.reason(),
                "since", saga.since());
    }
}
