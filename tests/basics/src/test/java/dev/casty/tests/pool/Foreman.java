package dev.casty.tests.pool;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.tests.shared.CounterRef;
import java.time.Duration;

/** A durable actor that uses the pool. */
@Actor(methods = true)
@Durable
@Keyed("foreman")
final class Foreman {
    int orders;

    @On
    void remindToAsk(ForemanContext ctx) {
        ctx.remind("ask", Duration.ofMillis(10), new ForemanOp.AskForChange());
    }

    @On
    void askForChange(ForemanContext ctx) {
        WorkerPool.of(ctx).perform(worker -> CounterRef.of(worker, "changes").add());
        throw new IllegalStateException("failed after the ask");
    }

    @On
    void order(boolean fails, ForemanContext ctx) {
        orders++;
        WorkerPool.of(ctx)
                .send()
                .perform(worker -> CounterRef.of(worker, "orders").add());
        if (fails) {
            throw new IllegalStateException("failed after the send");
        }
    }

    @On
    int askBack(ForemanContext ctx) {
        return WorkerPool.of(ctx).perform(worker -> ForemanRef.of(worker).orders());
    }

    @On
    int orders() {
        return orders;
    }
}
