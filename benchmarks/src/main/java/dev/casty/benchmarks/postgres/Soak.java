package dev.casty.benchmarks.postgres;

import dev.casty.ActorSystem;
import dev.casty.testkit.postgres.PostgresServer;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;

/**
 * Creates, changes and deletes actors for a long time, and holds a snapshot open during the middle third, as
 * {@code pg_dump} does. Prints the throughput, the size of the tables and the number of connections 30 times.
 *
 * <p>Arguments: the duration in seconds, and the number of actor names. Names are reused, because the row of a deleted
 * actor stays for a day, so the tables can level off within the run.
 */
final class Soak {
    private static final int CLIENTS = 256;
    private static final int CHANGES_PER_DELETION = 20;
    private static final int REPORTS_PER_PHASE = 10;

    private final ActorSystem system;
    private final Sql sql;
    private final LongAdder changes = new LongAdder();
    private volatile boolean isOver;

    private Soak(ActorSystem system, Sql sql) {
        this.system = system;
        this.sql = sql;
    }

    public static void main(String... arguments) throws Exception {
        var interval = Duration.ofSeconds(Long.parseLong(arguments[0])).dividedBy(3 * REPORTS_PER_PHASE);
        int actors = Integer.parseInt(arguments[1]);
        try (var server = PostgresServer.start("fsync=on")) {
            var sql = new Sql(server.url(), "soak");
            try (var system = sql.startSystem()) {
                new Soak(system, sql).run(interval, actors);
            }
        }
    }

    private void run(Duration interval, int actors) throws InterruptedException, SQLException {
        try (var clients = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < CLIENTS; i++) {
                int client = i;
                clients.execute(() -> work(client, Math.max(1, actors / CLIENTS)));
            }
            try {
                report("before", interval);
                try (var snapshot = DriverManager.getConnection(sql.url());
                        var statement = snapshot.createStatement()) {
                    statement.execute("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1");
                    report("snapshot", interval);
                }
                report("after", interval);
            } finally {
                isOver = true;
            }
        }
    }

    /** Each client has its own names, so that no message races with a deletion. */
    private void work(int client, int names) {
        var random = ThreadLocalRandom.current();
        while (!isOver) {
            MeterRef meter = system.actor("meter-" + client + "-" + random.nextInt(names), MeterRef.spec());
            if (random.nextInt(CHANGES_PER_DELETION) == 0) {
                meter.ask(new Meter.Remove());
            } else {
                meter.ask(new Meter.Tick());
            }
            changes.increment();
        }
    }

    private void report(String phase, Duration interval) throws InterruptedException {
        for (int i = 0; i < REPORTS_PER_PHASE; i++) {
            long begun = System.nanoTime();
            long before = changes.sum();
            Thread.sleep(interval);
            System.out.printf(
                    "%-8s %7.0f changes/s, tables %s, %s connections%n",
                    phase,
                    (changes.sum() - before) * 1e9 / (System.nanoTime() - begun),
                    sql.value("SELECT pg_size_pretty(sum(pg_total_relation_size(oid))) FROM pg_class"
                            + " WHERE relkind = 'r' AND relnamespace = '$'::regnamespace"),
                    sql.value("SELECT count(*) FROM pg_stat_activity WHERE application_name = 'casty'"));
        }
    }
}
