package dev.casty.benchmarks.overload;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;

/** A balance whose handler works for as long as the message says. */
@Actor
@Durable
@Keyed("purse")
final class Purse {
    /** The number of credits that handlers have worked on, whether or not their requests have succeeded. */
    static final LongAdder CREDITS = new LongAdder();

    /** If positive, the work is a wait for an external service with this many connections. Otherwise it is computation. */
    private static final int CONNECTIONS = Integer.getInteger("connections", 0);

    private static final Semaphore SERVICE = new Semaphore(CONNECTIONS, true);

    record Book(long cents, long workNanos) {}

    long cents;

    Purse(String owner) {}

    @On
    long book(Book booking) throws InterruptedException {
        work(booking.workNanos());
        CREDITS.add(booking.cents() > 0 ? 1 : 0);
        cents += booking.cents();
        return cents;
    }

    private static void work(long nanos) throws InterruptedException {
        if (CONNECTIONS == 0) {
            for (long start = System.nanoTime(); System.nanoTime() - start < nanos; ) {
                Thread.onSpinWait();
            }
            return;
        }
        SERVICE.acquire();
        try {
            Thread.sleep(Duration.ofNanos(nanos));
        } finally {
            SERVICE.release();
        }
    }
}
