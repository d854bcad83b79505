package dev.casty.benchmarks.migration;

import dev.casty.ActorSystem;
import dev.casty.testkit.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Migrates many wallets on PostgreSQL, and prints the latency of requests before and during that. The argument is their number. */
final class MigrationAtScale {
    private static final int BUSY_WALLETS = 1_000;
    private static final int CALLERS = 4;
    private static final int WRITERS = 256;
    private static final Duration PAUSE = Duration.ofMillis(10);
    private static final Duration BASELINE = Duration.ofSeconds(10);

    private MigrationAtScale() {}

    public static void main(String[] arguments) throws IOException {
        int wallets = Integer.parseInt(arguments[0]);
        var folder = Files.createTempDirectory("casty-migration");
        var cents = WalletRelease.cents(folder);
        try (var server = PostgresServer.start("fsync=on")) {
            create(WalletRelease.euros(folder), server.url(), wallets);
            try (var system = cents.start(server.url())) {
                p99Millis(cents, system, after(BASELINE)); // warm-up
                System.out.printf("p99 before: %.1f ms%n", p99Millis(cents, system, after(BASELINE)));
                long start = System.nanoTime();
                var migration = cents.as(() -> system.inspector().operations().migrate("Wallet", _ -> {}));
                System.out.printf("p99 during: %.1f ms%n", p99Millis(cents, system, migration::isDone));
                System.out.printf(
                        "%s in %d s%n",
                        migration.join(),
                        Duration.ofNanos(System.nanoTime() - start).toSeconds());
            }
        }
    }

    /** Restarts the system now and then, so that a small heap is enough. */
    private static void create(WalletRelease release, String url, int wallets) {
        int perStart = 50_000;
        for (int first = 0; first < wallets; first += perStart) {
            int from = first;
            try (var system = release.start(url)) {
                inParallel(WRITERS, writer -> {
                    for (int wallet = from + writer; wallet < Math.min(wallets, from + perStart); wallet += WRITERS) {
                        release.deposit(system, wallet);
                    }
                });
            }
        }
    }

    private static double p99Millis(WalletRelease release, ActorSystem system, BooleanSupplier isOver) {
        var nanos = new ConcurrentLinkedQueue<Long>();
        inParallel(CALLERS, caller -> {
            do {
                long start = System.nanoTime();
                release.deposit(system, ThreadLocalRandom.current().nextInt(BUSY_WALLETS));
                nanos.add(System.nanoTime() - start);
                LockSupport.parkNanos(PAUSE.toNanos());
            } while (!isOver.getAsBoolean());
        });
        var sorted = nanos.stream().sorted().toList();
        return sorted.get(sorted.size() * 99 / 100) / 1e6;
    }

    private static BooleanSupplier after(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        return () -> System.nanoTime() - end > 0;
    }

    private static void inParallel(int threads, IntConsumer work) {
        try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
            IntStream.range(0, threads)
                    .mapToObj(each -> CompletableFuture.runAsync(() -> work.accept(each), executor))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }
}
