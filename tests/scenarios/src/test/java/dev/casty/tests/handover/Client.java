package dev.casty.tests.handover;

import dev.casty.tests.handover.bank.Operation;
import dev.casty.tests.handover.bank.Request;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Sends requests through a load balancer until they are answered, and reports the replies to the ledger. Thread-safe. */
final class Client {
    private static final Duration BACKOFF = Duration.ofMillis(50);

    private final Ledger ledger;
    private final Map<Operation, Integer> failures = new TreeMap<>();
    private volatile List<Instance> route = List.of();
    private int requests;
    private long slowestNanos;
    private String slowest = "";

    Client(Ledger ledger) {
        this.ledger = ledger;
    }

    void routeTo(Instance... instances) {
        route = List.of(instances);
    }

    String send(Request request, Random random) throws InterruptedException {
        int minimum = ledger.minimum(request.target());
        long start = System.nanoTime();
        while (true) {
            var instances = route;
            var instance = instances.get(random.nextInt(instances.size()));
            var reply = attempt(instance, request, minimum).join();
            long nanos = System.nanoTime() - start;
            if (!reply.startsWith(Request.FAILED)) {
                countAnswer(request.id() + " on " + instance, nanos);
                return reply;
            }
            if (nanos > Instance.PATIENCE.toNanos()) {
                throw new AssertionError(request + " is never answered; on " + instance + ", it " + reply);
            }
            Thread.sleep(BACKOFF);
        }
    }

    /** Sends a read to one instance, without waiting or retrying. */
    CompletableFuture<String> probe(Instance instance, Request read) {
        return attempt(instance, read, ledger.minimum(read.target()));
    }

    synchronized String latency() {
        int failed = failures.values().stream().mapToInt(each -> each).sum();
        return "%d requests, %d failures%s, slowest %d ms (%s)"
                .formatted(requests, failed, failed == 0 ? "" : " " + failures, slowestNanos / 1_000_000, slowest);
    }

    private CompletableFuture<String> attempt(Instance instance, Request request, int minimum) {
        return instance.send(request).thenApply(reply -> {
            if (reply.startsWith(Request.FAILED)) {
                countFailure(request, reply);
            } else if (request.operation() != Operation.STATEMENT) {
                ledger.record(request, minimum, reply, instance.toString());
            }
            return reply;
        });
    }

    private synchronized void countFailure(Request request, String reply) {
        if (!reply.equals(Instance.CLOSED)) {
            failures.merge(request.operation(), 1, Integer::sum);
        }
    }

    private synchronized void countAnswer(String description, long nanos) {
        requests++;
        if (nanos > slowestNanos) {
            slowestNanos = nanos;
            slowest = description;
        }
    }
}
