package dev.casty.benchmarks.topics;

import dev.casty.benchmarks.subject.Deployment;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** Checks that every subscriber gets every event in order, and lets the publisher wait for that. Thread-safe. */
final class Audience {
    static final int SIZE = 10_000;

    private final LongAdder errors = new LongAdder();
    private volatile CountDownLatch finished = new CountDownLatch(0);
    private volatile long last;

    /** The progress of one subscriber. Confined to its actor. */
    final class Progress {
        private long previous;

        void take(Quote quote) {
            if (quote.number() != previous + 1) {
                errors.increment();
            }
            previous = quote.number();
            if (previous == last) {
                finished.countDown();
            }
        }
    }

    Progress newProgress() {
        return new Progress();
    }

    /** Sets the number of the event for which {@link #await} waits. Call it before publishing that event. */
    void expect(long number) {
        finished = new CountDownLatch(SIZE);
        last = number;
    }

    void await() throws InterruptedException {
        if (!finished.await(Deployment.TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw new IllegalStateException(finished.getCount() + " of " + SIZE + " subscribers lack event " + last);
        } else if (errors.sum() > 0) {
            throw new IllegalStateException(errors.sum() + " events were missing, repeated or out of order");
        }
    }
}
