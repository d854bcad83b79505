package dev.casty.benchmarks.fairness;

import dev.casty.AskTimeoutException;
import java.time.Duration;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/** The scheduling delays measured under load. They are sampled by a platform thread, which needs no worker. */
enum Delay {
    /** The operating system's scheduling delay when all cores are busy, which is part of every other delay. */
    PLATFORM_SLEEP("for comparison: a platform thread after `Thread.sleep`", false) {
        @Override
        CompletableFuture<Long> startSample(ProberRef prober, SplittableRandom random) throws InterruptedException {
            var time = randomPause(random);
            long due = System.nanoTime() + time.toNanos();
            Thread.sleep(time);
            return CompletableFuture.completedFuture(System.nanoTime() - due);
        }
    },
    /** From the end of a handler's sleep until the handler resumes. */
    SLEEP("a handler after `Thread.sleep`", true) {
        @Override
        CompletableFuture<Long> startSample(ProberRef prober, SplittableRandom random) {
            var delay = new CompletableFuture<Long>();
            prober.send(new Prober.Sleep(randomPause(random), delay));
            return delay;
        }
    },
    /** From a platform thread's release of a latch until the waiting handler resumes. */
    WAKE("a handler after a platform thread's `countDown`", true) {
        @Override
        CompletableFuture<Long> startSample(ProberRef prober, SplittableRandom random) throws InterruptedException {
            var gate = new Gate();
            var delay = new CompletableFuture<Long>();
            prober.send(new Prober.Wait(gate, delay));
            if (gate.awaitWaiter(STARVATION_THRESHOLD)) {
                Thread.sleep(randomPause(random));
                gate.open();
            }
            return delay;
        }
    },
    /** From a timer's due time until its message is handled. */
    TIMER("a timer, after its due time", true) {
        @Override
        CompletableFuture<Long> startSample(ProberRef prober, SplittableRandom random) {
            var delay = new CompletableFuture<Long>();
            prober.send(new Prober.Arm(randomPause(random), delay));
            return delay;
        }
    },
    /** From the start of an application's virtual thread until it runs. */
    VIRTUAL_START("an application's virtual thread, from `start` until it runs", false) {
        @Override
        CompletableFuture<Long> startSample(ProberRef prober, SplittableRandom random) {
            var delay = new CompletableFuture<Long>();
            long startNanos = System.nanoTime();
            Thread.ofVirtual().start(() -> delay.complete(System.nanoTime() - startNanos));
            return delay;
        }
    },
    /** From the yield of an application's virtual thread until it resumes. */
    VIRTUAL_YIELD("an application's virtual thread in `Thread.yield`", false) {
        @Override
        @SuppressWarnings("ThreadPriorityCheck") // the yield is being measured
        CompletableFuture<Long> startSample(ProberRef prober, SplittableRandom random) {
            var delay = new CompletableFuture<Long>();
            Thread.ofVirtual().start(() -> {
                long startNanos = System.nanoTime();
                Thread.yield();
                delay.complete(System.nanoTime() - startNanos);
            });
            return delay;
        }
    },
    /** From a platform thread's ask of an idle actor until the message is handled. */
    TELL("a message to an idle actor, until it is handled", false) {
        @Override
        CompletableFuture<Long> startSample(ProberRef prober, SplittableRandom random) {
            long startNanos = System.nanoTime();
            return prober.askAsync(new Prober.Ping()).thenApply(handled -> handled - startNanos);
        }
    },
    /** From a platform thread's ask of an idle actor until the thread has the reply. */
    ASK("an ask from a platform thread to an idle actor", false) {
        @Override
        CompletableFuture<Long> startSample(ProberRef prober, SplittableRandom random) {
            long startNanos = System.nanoTime();
            try {
                prober.ask(new Prober.Ping(), STARVATION_THRESHOLD);
            } catch (AskTimeoutException starved) {
                // The elapsed time already shows the starvation.
            }
            return CompletableFuture.completedFuture(System.nanoTime() - startNanos);
        }
    };

    /** A delay of this length counts as starvation, and the sample is cut short. */
    static final Duration STARVATION_THRESHOLD = Duration.ofMillis(500);

    private static final long MIN_PAUSE_NANOS = 300_000;
    private static final long MAX_PAUSE_NANOS = 2_000_000;

    private final String title;
    private final boolean hasTarget;

    Delay(String title, boolean hasTarget) {
        this.title = title;
        this.hasTarget = hasTarget;
    }

    /** Starts one sample. The future completes with the delay in nanoseconds. */
    abstract CompletableFuture<Long> startSample(ProberRef prober, SplittableRandom random) throws InterruptedException;

    /** Returns a random duration, so that samples are not in phase with the workers' turns or the monitor's checks. */
    static Duration randomPause(SplittableRandom random) {
        return Duration.ofNanos(random.nextLong(MIN_PAUSE_NANOS, MAX_PAUSE_NANOS));
    }

    /** Returns the name used in readings. */
    String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the label used in result tables. */
    String title() {
        return title;
    }

    /** Returns whether the p99 has a target of {@link FairnessTable#TARGET_MILLIS}. */
    boolean hasTarget() {
        return hasTarget;
    }
}
