package dev.casty.benchmarks.postgres;

import dev.casty.ActorSystem;
import dev.casty.testkit.postgres.PostgresServer;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Fills a database with small actors whose names have 45 characters, and prints the bytes per actor, the startup time,
 * the activation latency and the time for the dashboard's count.
 *
 * <p>Arguments: the number of actors, the maximum number of changes of each, and optionally a factor. A new system is
 * started for every 50,000 actors, and none is passivated, which would compact its state. With a factor, the rows are
 * then multiplied in SQL, which is much faster than creating more actors, and everything is measured again.
 */
final class Scale {
    private static final int ACTORS_PER_SYSTEM = 50_000;
    private static final int CLIENTS = 256;
    private static final int SAMPLES = 200;

    private Scale() {}

    public static void main(String... arguments) {
        int actors = Integer.parseInt(arguments[0]);
        int maxChanges = Integer.parseInt(arguments[1]);
        try (var server = PostgresServer.start()) {
            var sql = new Sql(server.url(), "scale");
            for (int first = 0; first < actors; first += ACTORS_PER_SYSTEM) {
                fill(sql, first, Math.min(actors, first + ACTORS_PER_SYSTEM), maxChanges);
            }
            sql.run("VACUUM ANALYZE");
            printSize("as written", sql, actors);
            printTimes(sql, actors);
            sql.run("VACUUM FULL");
            printSize("without free space", sql, actors);
            if (arguments.length > 2) {
                int factor = Integer.parseInt(arguments[2]);
                multiply(sql, actors, factor);
                printSize("multiplied", sql, actors * factor);
                printTimes(sql, actors * factor);
            }
        }
    }

    private static void multiply(Sql sql, int actors, int factor) {
        var originals = "key < '/meter-%039d' ORDER BY key".formatted(actors);
        for (int copy = 1; copy < factor; copy++) {
            var key = "'/meter-' || lpad((right(key, 9)::integer + " + copy * actors + ")::text, 39, '0')";
            sql.run("INSERT INTO $.casty_actor SELECT " + key
                    + ", range, sequence, changed_at, deleted_at, wake_at, tail, tail_entries, tail_snapshot"
                    + " FROM $.casty_actor WHERE " + originals);
            sql.run("INSERT INTO $.casty_entry SELECT " + key
                    + ", sequence, piece, piece_total, snapshot, entries, payload FROM $.casty_entry WHERE "
                    + originals);
        }
        sql.run("VACUUM ANALYZE");
    }

    private static MeterRef meter(ActorSystem system, int number) {
        return system.actor("meter-%039d".formatted(number), MeterRef.spec());
    }

    private static void fill(Sql sql, int from, int to, int maxChanges) {
        try (var system = sql.startSystem();
                var clients = Executors.newVirtualThreadPerTaskExecutor()) {
            IntStream.range(0, CLIENTS)
                    .forEach(client -> clients.execute(() -> {
                        for (int number = from + client; number < to; number += CLIENTS) {
                            var meter = meter(system, number);
                            for (int left = ThreadLocalRandom.current().nextInt(maxChanges); left >= 0; left--) {
                                meter.ask(new Meter.Tick());
                            }
                        }
                    }));
        }
    }

    private static void printSize(String state, Sql sql, int actors) {
        var bytes =
                sql.value("SELECT pg_total_relation_size('$.casty_actor') + pg_total_relation_size('$.casty_entry')");
        System.out.printf(
                "%s: %d bytes per actor, %s entry rows%n",
                state, Long.parseLong(bytes) / actors, sql.value("SELECT count(*) FROM $.casty_entry"));
    }

    private static void printTimes(Sql sql, int actors) {
        long begun = System.nanoTime();
        try (var system = sql.startSystem()) {
            System.out.println("startup: " + Duration.ofNanos(System.nanoTime() - begun));
            var latencies = LongStream.range(0, SAMPLES)
                    .map(each -> nanos(() -> activate(system, (int) (each * actors / SAMPLES))))
                    .sorted()
                    .toArray();
            System.out.println("median activation: " + Duration.ofNanos(latencies[SAMPLES / 2]));
            System.out.println("dashboard count: "
                    + Duration.ofNanos(nanos(() -> system.inspector().journal().join())));
        }
    }

    private static void activate(ActorSystem system, int number) {
        if (meter(system, number).ask(new Meter.Read()) == 0) {
            throw new IllegalStateException("Actor " + number + " has no stored state");
        }
    }

    private static long nanos(Runnable work) {
        long begun = System.nanoTime();
        work.run();
        return System.nanoTime() - begun;
    }
}
