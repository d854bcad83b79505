package dev.casty.tests.inspect;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** An actor that blocks, spawns, schedules or fails on request. */
@Actor
final class Clerk {
    /** Blocks until {@code end} is released. */
    record Work(CountDownLatch begun, CountDownLatch end) {}

    /**
     * Waits for another clerk in a way that bypasses cycle detection. It first waits until all clerks have started,
     * because an idle clerk would still reply.
     */
    record WaitFor(ClerkRef other, CountDownLatch all) {}

    record Hire(String name) {}

    record Remind(Duration later) {}

    record Fail(String why) {}

    record Ping() {}

    @On
    void work(Work work) throws InterruptedException {
        work.begun().countDown();
        work.end().await();
    }

    @On
    void waitFor(WaitFor message) throws InterruptedException {
        message.all().countDown();
        message.all().await();
        // Deadlock detection leaves a wait alone that ends before the ask's timeout.
        message.other()
                .askAsync(new Ping(), Duration.ofSeconds(20))
                .orTimeout(10, TimeUnit.SECONDS)
                .join();
    }

    @On
    void hire(Hire hire, ClerkContext ctx) {
        ctx.actor(hire.name(), ClerkRef.spec());
    }

    @On
    void remind(Remind remind, ClerkContext ctx) {
        ctx.schedule(remind.later(), new Ping());
    }

    @On
    void fail(Fail order) {
        throw new IllegalStateException(order.why());
    }

    @On
    void ping(Ping ping) {}
}
