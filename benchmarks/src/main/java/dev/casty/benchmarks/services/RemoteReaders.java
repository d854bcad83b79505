package dev.casty.benchmarks.services;

import dev.casty.ActorSystem;
import dev.casty.benchmarks.fork.Timing;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.DevelopmentCluster;
import dev.casty.stream.Emitted;
import dev.casty.stream.EventPosition;
import dev.casty.telemetry.Figure;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Flow;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * An emitter whose readers are on another node. Their cost to the actor is measured as the traffic of its node, because
 * in one JVM a time would include the readers' own work.
 */
final class RemoteReaders {
    private static final int MANY = 10_000;

    /** Both cases emit at this pace, so that the cluster's background traffic adds the same to each. */
    private static final Duration PACE = Duration.ofMillis(50);

    private final Semaphore received = new Semaphore(0);
    private final AccountRef emitter;
    private final int readers;

    private RemoteReaders(DevelopmentCluster cluster, int readers) {
        this.readers = readers;
        var name = "emitter-%05d".formatted(readers);
        var spec = AccountRef.spec(name);
        emitter = cluster.node(0).actor(name, spec.scope(ClusterScope.cluster().onThisNode()));
        emitter.ask(new Account.Balance(), Caller.TIMEOUT);
        var events =
                cluster.node(1).actor(name, spec.scope(ClusterScope.cluster())).events(EventPosition.START);
        for (int i = 0; i < readers; i++) {
            events.subscribe(new Reader());
        }
    }

    static void compare(Timing timing) throws Exception {
        try (var cluster = DevelopmentCluster.start(
                2, config -> config.protocolPeriod(Duration.ofSeconds(5)).lease(Duration.ofSeconds(30)))) {
            new AlternatingRounds(timing, () -> traffic(cluster.node(0)))
                    .compare(new RemoteReaders(cluster, MANY)::emit, new RemoteReaders(cluster, 1)::emit);
        }
    }

    private static long traffic(ActorSystem node) {
        return (long) node.figures().stream()
                .filter(each -> List.of("casty.cluster.sent", "casty.cluster.received")
                        .contains(each.measure().name()))
                .mapToDouble(Figure::value)
                .sum();
    }

    private int emit() throws InterruptedException {
        long startNanos = System.nanoTime();
        emitter.ask(new Account.Credit(true), Caller.TIMEOUT);
        if (!received.tryAcquire(readers, Caller.TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw new IllegalStateException(
                    "only " + received.availablePermits() + " of " + readers + " readers got the event");
        }
        Thread.sleep(PACE.minusNanos(System.nanoTime() - startNanos));
        return 1;
    }

    /** A stream that ends early shows as a missing event. */
    private final class Reader implements Flow.Subscriber<Emitted<Account.Credited>> {
        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            subscription.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(Emitted<Account.Credited> event) {
            received.release();
        }

        @Override
        public void onError(Throwable cause) {}

        @Override
        public void onComplete() {}
    }
}
