package dev.casty.dashboard;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** An actor that can hang, wait for another worker, and spawn children. */
@Actor
final class Worker {
    record Hang(CountDownLatch begun, CountDownLatch end) {}

    /** Asks only after all workers of the cycle have started, because an idle worker would reply. */
    record AskOther(WorkerRef other, CountDownLatch begun, Duration patience) {}

    record Hire(String name) {}

    record Ping() {}

    @On
    void hang(Hang order) throws InterruptedException {
        order.begun().countDown();
        order.end().await();
    }

    /** Limits its wait to less than the ask's timeout, so that deadlock detection leaves it alone. */
    @On
    void askOther(AskOther order) throws InterruptedException {
        order.begun().countDown();
        order.begun().await();
        order.other()
                .askAsync(new Ping(), order.patience().multipliedBy(2))
                .orTimeout(order.patience().toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    @On
    void hire(Hire order, WorkerContext ctx) {
        ctx.actor(order.name(), WorkerRef.spec());
        ctx.tick(Duration.ofMinutes(10), new Ping());
    }

    @On
    void ping(Ping ping) {}
}
