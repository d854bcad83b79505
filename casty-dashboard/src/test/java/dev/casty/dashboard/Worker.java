package dev.casty.dashboard;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/** Can hang, wait for another one, and have children. */
@Actor
final class Worker {
    record Hang(CountDownLatch begun, CountDownLatch end) {}

    /** Not before all of the circle have begun: one that has not would answer. */
    record AskOther(WorkerRef other, CountDownLatch begun, Duration patience) {}

    record Hire(String name) {}

    record Ping() {}

    @On
    void hang(Hang order) throws InterruptedException {
        order.begun().countDown();
        order.end().await();
    }

    /** In a way in which no circle is refused. */
    @On
    void askOther(AskOther order) throws InterruptedException {
        order.begun().countDown();
        order.begun().await();
        order.other().askAsync(new Ping(), order.patience()).join();
    }

    @On
    void hire(Hire order, WorkerContext ctx) {
        ctx.actor(order.name(), WorkerRef.spec());
        ctx.tick(Duration.ofMinutes(10), new Ping());
    }

    @On
    void ping(Ping ping) {}
}
