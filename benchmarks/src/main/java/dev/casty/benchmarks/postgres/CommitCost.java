package dev.casty.benchmarks.postgres;

import dev.casty.journal.Claim;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.OpenSharedJournal;
import dev.casty.postgres.PostgresJournal;
import dev.casty.runtime.storage.journal.CallbackReceipt;
import dev.casty.testkit.postgres.PostgresServer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures what a change costs the database: rows, transactions, statements and CPU time. It drives the journal of one
 * node directly, with the entries of a small actor. Usage: {@code CommitCost CALLERS CHANGES}.
 */
final class CommitCost {
    private static final int SHARDS = 85;
    private static final int BUSY_ACTORS = 1000;
    private static final byte[] SNAPSHOT = new byte[150];
    private static final byte[] CHANGE = new byte[50];
    private static final int CHANGES_PER_SNAPSHOT = 10;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private static final String ROWS = """
        SELECT sum(n_tup_ins + n_tup_upd + n_tup_del) FROM pg_stat_user_tables WHERE schemaname = '$'
        """;
    private static final String BACKENDS = "SELECT pid FROM pg_stat_activity WHERE application_name = 'measured'";

    private final Sql sql;
    private final int callers;
    private final int changes;
    private final AtomicLong transactions = new AtomicLong();
    private final AtomicLong statements = new AtomicLong();

    private interface Load {
        void call(OpenSharedJournal node, int number);
    }

    private CommitCost(Sql sql, int callers, int changes) {
        this.sql = sql;
        this.callers = callers;
        this.changes = changes;
    }

    public static void main(String[] arguments) {
        try (var server = PostgresServer.start("fsync=on", "autovacuum=off")) {
            var sql = new Sql(server.url(), "cost");
            sql.journal().open().close();
            new CommitCost(sql, Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1])).run();
        }
    }

    private void run() {
        var sequences = Stream.generate(AtomicLong::new).limit(BUSY_ACTORS).toList();
        Load busy = (node, number) -> {
            int actor = number % BUSY_ACTORS;
            var sequence = sequences.get(actor);
            synchronized (sequence) {
                write(node, "busy", actor, sequence.incrementAndGet());
            }
        };
        Load activating = (node, number) ->
                write(node, "cart", number, node.read(key("cart", number)).sequence() + 1);
        measure("warm-up", busy);
        measure("busy", busy);
        measure("new", activating);
        measure("cold", activating);
    }

    private static String key(String type, int actor) {
        return "shared:/" + type + "/" + actor;
    }

    private static void write(OpenSharedJournal node, String type, int actor, long sequence) {
        boolean isSnapshot = sequence == 1 || (sequence + actor) % CHANGES_PER_SNAPSHOT == 0;
        var durable = new CompletableFuture<Boolean>();
        node.append(
                new Claim(actor % SHARDS, 1),
                key(type, actor),
                sequence,
                isSnapshot ? Kind.SNAPSHOT : Kind.CHANGE,
                isSnapshot ? SNAPSHOT : CHANGE,
                CallbackReceipt.completing(durable));
        durable.join();
    }

    private void measure(String name, Load load) {
        var source = RoundTrips.observed(sql.url() + "&ApplicationName=measured", this::count);
        long rows;
        String costs;
        try (var node =
                PostgresJournal.of(source).schema(sql.schema()).readers(1).openShared()) {
            IntStream.range(0, SHARDS)
                    .mapToObj(range -> node.fence(range, 1))
                    .toList()
                    .forEach(CompletableFuture::join);
            rows = Long.parseLong(sql.value(ROWS));
            transactions.set(0);
            statements.set(0);
            var cpu = serverCpu();
            call(number -> load.call(node, number));
            costs = "%.3f transactions, %.2f statements, %.1f us of server CPU"
                    .formatted(
                            perChange(transactions.get()),
                            perChange(statements.get()),
                            perChange(serverCpu().minus(cpu).toNanos() / 1000));
        }
        // A backend reports its statistics at the latest when it exits.
        while (!sql.run(BACKENDS).isEmpty()) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        System.out.printf(
                "%-8s per change: %.2f rows, %s%n", name, perChange(Long.parseLong(sql.value(ROWS)) - rows), costs);
    }

    private void count(String roundTrip) {
        transactions.incrementAndGet();
        statements.addAndGet(roundTrip.split(";", -1).length);
    }

    private void call(IntConsumer call) {
        var next = new AtomicInteger();
        try (var threads = Executors.newCachedThreadPool()) {
            for (int i = 0; i < callers; i++) {
                threads.execute(() -> IntStream.generate(next::getAndIncrement)
                        .takeWhile(number -> number < changes)
                        .forEach(call));
            }
        }
    }

    private Duration serverCpu() {
        return sql.run(BACKENDS).stream()
                .map(pid -> ProcessHandle.of(Long.parseLong(pid)).orElseThrow())
                .map(backend -> backend.info().totalCpuDuration().orElseThrow())
                .reduce(Duration.ZERO, Duration::plus);
    }

    private double perChange(long total) {
        return (double) total / changes;
    }
}
