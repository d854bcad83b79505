package dev.casty.benchmarks.overload;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/** Makes requests of one kind with the default timeout, through all nodes in turn. Thread-safe. */
final class Requests {
    private static final int ACTORS = 1_000;

    enum Kind {
        TRANSACTION,
        ONCE,
        ASK,
        CALL
    }

    enum Receivers {
        /** One actor, which a transaction holds after its payer. */
        HOT,
        MANY,
        /** Each request activates an actor. */
        NEW
    }

    private final List<ActorSystem> nodes;
    private final Kind kind;
    private final Receivers receivers;
    private final long workNanos;
    private final AtomicLong numbers = new AtomicLong();

    Requests(List<ActorSystem> nodes, Kind kind, Receivers receivers, long workNanos) {
        this.nodes = nodes;
        this.kind = kind;
        this.receivers = receivers;
        this.workNanos = workNanos;
    }

    /** Starts a request without blocking. The result is whether it has succeeded. */
    CompletableFuture<Boolean> start() {
        long number = numbers.incrementAndGet();
        var system = nodes.get((int) (number % nodes.size()));
        var payee = switch (receivers) {
            case HOT -> "shop";
            case MANY -> anyCustomer();
            case NEW -> "guest-" + number;
        };
        var booking = new Purse.Book(number, workNanos);
        return switch (kind) {
            case TRANSACTION ->
                CompletableFuture.supplyAsync(() -> transfer(system, payee, booking), Thread::startVirtualThread);
            case ONCE ->
                succeeds(PurseRef.of(system, payee).once("id-" + number).askAsync(booking));
            case ASK -> succeeds(PurseRef.of(system, payee).askAsync(booking));
            case CALL -> call(system, payee, booking);
        };
    }

    private static boolean transfer(ActorSystem system, String payee, Purse.Book booking) {
        var from = PurseRef.of(system, anyCustomer());
        var to = PurseRef.of(system, payee);
        try {
            system.transaction(from, to).once("id-" + booking.cents()).run(tx -> {
                from.within(tx).ask(new Purse.Book(-booking.cents(), 0));
                to.within(tx).ask(booking);
            });
            return true;
        } catch (AskException _) {
            return false;
        }
    }

    private static CompletableFuture<Boolean> call(ActorSystem system, String payee, Purse.Book booking) {
        var result = new CompletableFuture<Boolean>();
        Buyer.OPEN.put(booking.cents(), result);
        BuyerRef.of(system, anyCustomer()).send(new Buyer.Buy(payee, booking));
        return result;
    }

    private static CompletableFuture<Boolean> succeeds(CompletableFuture<Long> reply) {
        return reply.handle((value, failure) -> failure == null);
    }

    private static String anyCustomer() {
        return "customer-" + ThreadLocalRandom.current().nextInt(ACTORS);
    }
}
