package dev.casty.benchmarks.failover;

import dev.casty.AskException;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import java.time.Duration;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Client threads that pass through turnstiles continuously, and record the replies. */
final class Visitors implements AutoCloseable {
    static final int TURNSTILES = 30;

    private static final Duration PAUSE = Duration.ofMillis(20);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final ClusterSystem system;
    private final ExecutorService clients = Executors.newCachedThreadPool();
    private final AtomicLong numbers = new AtomicLong();
    private final Queue<Passage> passages = new ConcurrentLinkedQueue<>();
    private final AtomicLong failures = new AtomicLong();

    private record Passage(int turnstile, long visitor, int position) {}

    /** Starts {@code count} concurrent clients on the given node. */
    Visitors(ClusterSystem system, int count) {
        this.system = system;
        IntStream.range(0, count).forEach(first -> clients.execute(() -> runClient(first)));
    }

    TurnstileRef turnstile(int number) {
        return system.actor("turnstile-" + number, TurnstileRef.spec().scope(ClusterScope.cluster()));
    }

    private void runClient(int first) {
        for (int number = first; !clients.isShutdown(); number = (number + 1) % TURNSTILES) {
            long visitor = numbers.incrementAndGet();
            try {
                passages.add(new Passage(number, visitor, turnstile(number).ask(new Turnstile.Pass(visitor))));
            } catch (AskException _) {
                failures.incrementAndGet(); // the outcome is unknown
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    int passed() {
        return passages.size();
    }

    long failures() {
        return failures.get();
    }

    /** Stops, and checks that no visitor was counted twice, and that each still has the position of its reply. */
    void check() {
        close();
        var stored = IntStream.range(0, TURNSTILES)
                .mapToObj(each -> turnstile(each).ask(new Turnstile.All(), TIMEOUT))
                .toList();
        if (stored.stream().anyMatch(each -> Set.copyOf(each).size() < each.size())) {
            throw new IllegalStateException("a visitor was counted twice");
        }
        for (var each : passages) {
            var visitors = stored.get(each.turnstile());
            if (each.position() > visitors.size() || visitors.get(each.position() - 1) != each.visitor()) {
                throw new IllegalStateException(each + " was lost");
            }
        }
    }

    @Override
    public void close() {
        clients.close();
    }
}
