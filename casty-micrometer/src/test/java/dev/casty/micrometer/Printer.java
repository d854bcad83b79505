package dev.casty.micrometer;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.pool.Pool;
import java.util.concurrent.CountDownLatch;

/** A pool whose jobs last until the test ends them. */
@Actor
@Pool(name = "printers", size = 2)
final class Printer {
    record Print(CountDownLatch end) {}

    @On
    void print(Print job) throws InterruptedException {
        job.end().await();
    }
}
