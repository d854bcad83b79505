package dev.casty.tests.deliveries;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Calls an external bank that deduplicates payments by id. Out of every three calls, one request and one response are
 * lost.
 */
@Actor
final class Gateway {
    record Pay(int number, int amount) {}

    /** The external bank's payments, which survive a crash of the actor system. */
    static final Map<String, Integer> BANK = new ConcurrentHashMap<>();

    int calls;

    @On
    CompletionStage<Customer.Receipt> pay(Pay payment, GatewayContext ctx) {
        int call = calls++ % 3;
        if (call == 0) {
            return CompletableFuture.failedFuture(new IOException("no connection"));
        }
        BANK.put(ctx.deliveryId().orElseThrow(), payment.amount());
        return call == 1
                ? CompletableFuture.failedFuture(new IOException("no answer"))
                : CompletableFuture.completedFuture(new Customer.Receipt(payment.number(), payment.amount()));
    }
}
