package dev.casty.benchmarks.services;

import dev.casty.ActorSystem;
import dev.casty.benchmarks.fork.Heap;
import dev.casty.benchmarks.workload.VirtualThreads;
import dev.casty.postgres.PostgresJournal;
import dev.casty.testkit.postgres.PostgresServer;
import java.sql.DriverManager;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;

/**
 * Checks on PostgreSQL that lookups of unknown keys leave nothing behind, and that {@code all} needs constant memory.
 * The arguments are the numbers of lookups and of stored keys, such as {@code 1000000 10000000}.
 */
final class KeyScale {
    private static final int THREADS = 500;
    private static final int HEAP_SAMPLES = 5;

    private KeyScale() {}

    public static void main(String[] args) throws Exception {
        long keys = Long.parseLong(args[1]);
        try (var server = PostgresServer.start();
                var connection = DriverManager.getConnection(server.url());
                var statement = connection.createStatement()) {
            var builder = ActorSystem.builder()
                    .journal(PostgresJournal.at(server.url()).timeout(Caller.TIMEOUT))
                    .askTimeout(Caller.TIMEOUT);
            try (var system = builder.build()) {
                lookUp(system, "warm-up-", 20L * THREADS);
                lookUp(system, "unknown-", Long.parseLong(args[0]));
                try (var rows =
                        statement.executeQuery("SELECT key FROM casty_actor UNION SELECT key FROM casty_entry")) {
                    System.out.println("the journal is empty: " + !rows.next());
                }
                AccountRef.of(system, "a").ask(new Account.Credit(false));
            }
            statement.execute(multiplyOnlyState(keys));
            try (var system = builder.build()) {
                list(system, keys);
            }
        }
    }

    /** Returns the SQL that copies the only state. Unlogged tables are faster to fill. */
    private static String multiplyOnlyState(long keys) {
        return """
            ALTER TABLE casty_state SET UNLOGGED;
            ALTER TABLE casty_actor SET UNLOGGED;
            ALTER TABLE casty_entry SET UNLOGGED;
            INSERT INTO casty_actor (key, sequence, changed_at, tail, tail_entries, tail_snapshot)
                SELECT key || n, sequence, changed_at, tail, tail_entries, tail_snapshot
                FROM casty_actor, generate_series(100000002, 100000000 + %1$d) n;
            INSERT INTO casty_entry SELECT key || n, sequence, piece, piece_total, snapshot, entries, payload
                FROM casty_entry, generate_series(100000002, 100000000 + %1$d) n;
            ANALYZE
            """.formatted(keys);
    }

    private static void lookUp(ActorSystem system, String prefix, long lookups)
            throws InterruptedException, ExecutionException {
        long found = VirtualThreads.divide(
                THREADS,
                lookups,
                (first, count) -> IntStream.range(0, (int) count)
                        .filter(i ->
                                AccountRef.find(system, prefix + (first + i)).isPresent())
                        .count());
        AlternatingRounds.verify("the number of actors found", found, 0);
        System.out.printf("heap after %,d lookups: %,d KiB%n", lookups, Heap.used() >> 10);
    }

    private static void list(ActorSystem system, long keys) throws InterruptedException {
        long listed = 0;
        for (var all = AccountRef.all(system).iterator(); all.hasNext(); all.next()) {
            if (++listed % Math.max(1, keys / HEAP_SAMPLES) == 0) {
                System.out.printf("heap after %,d keys: %,d KiB%n", listed, Heap.used() >> 10);
            }
        }
        AlternatingRounds.verify("the number of keys", listed, keys);
    }
}
