package dev.casty.tests.rollout.conversion;

import dev.casty.tests.rollout.conversion.Request.Operation;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Threads that keep moving money, and note which styles have called each other. */
final class Customers implements AutoCloseable {
    private static final int THREADS = 3;

    /** Leaves the processor to the nodes that are starting. */
    private static final Duration PAUSE = Duration.ofMillis(20);

    /** Enough for each node to host some. */
    private static final int WALLETS = 60;

    /** A message that went from a node of one style to a node of another, or of the same. */
    record Route(String message, String from, String to) {
        static final String DELIVERY = "DELIVERY";
    }

    /** The time between two replacements of nodes. */
    private record Period(int number, Set<Route> routes) {}

    private final Service service;
    private final Set<Request> acknowledged = ConcurrentHashMap.newKeySet();
    private final AtomicInteger ids = new AtomicInteger();
    private final List<CompletableFuture<Void>> threads;
    private volatile Period period = new Period(0, ConcurrentHashMap.newKeySet());
    private volatile boolean isStopped;

    Customers(Service service) {
        this.service = service;
        threads = Stream.generate(() -> CompletableFuture.runAsync(
                        this::run, Thread.ofPlatform().daemon()::start))
                .limit(THREADS)
                .toList();
    }

    void startPeriod() {
        period = new Period(period.number() + 1, ConcurrentHashMap.newKeySet());
    }

    /** Returns the routes of the messages that were sent in this period. Throws if a customer has failed. */
    Set<Route> routes() {
        threads.stream().filter(CompletableFuture::isDone).forEach(CompletableFuture::join);
        return Set.copyOf(period.routes());
    }

    /** Lets the open requests finish, and returns all payments and reservations. */
    Set<Request> finish() {
        close();
        threads.forEach(CompletableFuture::join);
        return Set.copyOf(acknowledged);
    }

    private void run() {
        while (!isStopped) {
            visit(period);
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    private void visit(Period current) {
        var random = ThreadLocalRandom.current();
        var wallet = "w" + random.nextInt(WALLETS);
        var receiver = "w" + random.nextInt(WALLETS);
        var payments = "payment-" + current.number() + "-";
        ask(Request.pay(wallet, payments + ids.incrementAndGet(), receiver, random.nextInt(1, 100)), current);
        ask(Request.reserve(wallet, "reservation-" + ids.incrementAndGet(), random.nextInt(1, 100)), current);
        ask(Request.total(wallet), current);
        for (var each : ask(Request.audit(receiver, "none"), current).bookings()) {
            if (each.id().startsWith(payments)) {
                current.routes().add(route(Route.DELIVERY, each.origin(), each.handler()));
            }
        }
    }

    private Reply ask(Request request, Period current) {
        var reply = service.ask(request);
        if (request.operation() == Operation.PAY || request.operation() == Operation.RESERVE) {
            acknowledged.add(request);
        }
        current.routes().add(route(request.operation().name(), reply.caller(), reply.handler()));
        return reply;
    }

    private static Route route(String message, String fromNode, String toNode) {
        return new Route(message, Version.styleOf(fromNode), Version.styleOf(toNode));
    }

    @Override
    public void close() {
        isStopped = true;
    }
}
