package dev.casty.postgres;

import dev.casty.AskException;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.depth.Depth;
import dev.casty.testkit.history.History;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Client threads that pass through turnstiles continuously, and record a history of the replies. */
final class Visitors implements AutoCloseable {
    static final int TURNSTILES = 30;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    /**
     * The pause between asks. In a quick build, it leaves CPU time to other tests while the cluster detects a failure.
     */
    private static final long PAUSE_NANOS = Depth.stride() == 1 ? 0 : 20_000_000;

    private final ClusterSystem system;
    private final AtomicLong numbers = new AtomicLong();
    private final AtomicBoolean ended = new AtomicBoolean();
    private final List<History<Long, Integer>> histories =
            Stream.generate(History<Long, Integer>::new).limit(TURNSTILES).toList();
    private final AtomicLong passed = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private final List<Thread> threads = new ArrayList<>();

    /** Starts {@code count} concurrent clients on the given node. */
    Visitors(ClusterSystem system, int count) {
        this.system = system;
        IntStream.range(0, count)
                .forEach(each -> threads.add(Thread.ofPlatform().start(() -> runClient(each))));
    }

    TurnstileRef turnstile(int number) {
        return system.actor("turnstile-" + number, TurnstileRef.spec().scope(ClusterScope.cluster()));
    }

    private void runClient(int first) {
        for (int turnstile = first; !ended.get(); turnstile = (turnstile + 1) % TURNSTILES) {
            pass(turnstile, numbers.incrementAndGet());
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private void pass(int turnstile, long visitor) {
        try {
            histories
                    .get(turnstile)
                    .ask(
                            "turnstile-" + turnstile,
                            visitor,
                            () -> turnstile(turnstile).ask(new Turnstile.Pass(visitor)));
            passed.incrementAndGet();
        } catch (AskException _) {
            failures.incrementAndGet(); // the outcome is unknown
        }
    }

    long passed() {
        return passed.get();
    }

    long failures() {
        return failures.get();
    }

    /** Asserts that each turnstile's history is linearizable, and that no visitor was lost. */
    void check() {
        close();
        for (int each = 0; each < TURNSTILES; each++) {
            Passages.check(histories.get(each).operations(), turnstile(each).ask(new Turnstile.All(), TIMEOUT));
        }
    }

    @Override
    public void close() {
        ended.set(true);
        for (var each : threads) {
            try {
                each.join();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
