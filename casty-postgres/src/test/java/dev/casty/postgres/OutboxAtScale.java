package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.testkit.postgres.PostgresServer;
import java.lang.management.ManagementFactory;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Fills the outbox for receivers that are down, restarts, and then lets them catch up. Meanwhile it measures how long
 * messages to other receivers of the same class take. Run it with {@code -Xmx128m}. The arguments are the megabytes for
 * one receiver, and the number of further receivers, which get a few small messages each.
 */
final class OutboxAtScale implements AutoCloseable {
    private static final int DOCUMENT_BYTES = 200_000;
    private static final int SMALL_MESSAGES = 3;
    private static final int PROBES = 20;
    private static final Duration LIMIT = Duration.ofMinutes(20);

    private final SplittableRandom random = new SplittableRandom(1);
    private final Sql sql;
    private final ActorSystem system;
    private final PostgresOutbox outbox;
    private final Connection connection;

    private OutboxAtScale(Sql sql) throws SQLException {
        this.sql = sql;
        var journal = sql.journal().timeout(Eventually.LIMIT);
        system = ActorSystem.builder().journal(journal).askTimeout(LIMIT).build();
        outbox = PostgresOutbox.start(journal, system);
        connection = DriverManager.getConnection(sql.url());
        connection.setAutoCommit(false);
    }

    public static void main(String[] args) throws SQLException {
        int documents = (int) (Long.parseLong(args[0]) * 1_000_000 / DOCUMENT_BYTES);
        int receivers = Integer.parseInt(args[1]);
        try (var server = PostgresServer.start()) {
            var sql = new Sql(server.url(), "public");
            try (var run = new OutboxAtScale(sql)) {
                run.fill(documents, receivers);
            }
            try (var run = new OutboxAtScale(sql)) {
                run.probe("after a restart", probes -> probes < PROBES);
                run.drain(documents, receivers);
                run.fanOut(Math.min(documents, 1_000));
            }
        }
    }

    private void fill(int documents, int receivers) throws SQLException {
        probe("with an empty table", probes -> probes < PROBES);
        for (int number = 0; number < documents; number++) {
            enqueue("down", number, DOCUMENT_BYTES);
        }
        connection.commit();
        probe("while one receiver is down", probes -> probes < PROBES);
        for (int i = 0; i < receivers * SMALL_MESSAGES; i++) {
            enqueue("down" + i / SMALL_MESSAGES, i % SMALL_MESSAGES, 0);
        }
        connection.commit();
        probe("while " + receivers + " more are failing for the first time", probes -> probes < PROBES);
        probe("while they stay down", probes -> probes < PROBES);
        System.out.println(sql.value("SELECT count(*) || ' rows with ' || sum(octet_length(payload)) / 1000000"
                + " || ' MB wait in the table' FROM casty_outbox"));
    }

    private void drain(int documents, int receivers) throws SQLException {
        IntStream.range(0, receivers)
                .forEach(i -> ArchiveRef.of(system, "down" + i).send(new Archive.Open()));
        IntStream.range(0, receivers).forEach(i -> awaitStored("down" + i, SMALL_MESSAGES));
        System.out.printf("the messages to %d receivers arrived once and in order%n", receivers);
        long start = System.nanoTime();
        var archive = ArchiveRef.of(system, "down");
        archive.ask(new Archive.Open());
        probe("while the one catches up", probes -> totals("down").stored() < documents);
        awaitStored("down", documents);
        System.out.printf("%d documents arrived once and in order in %d s%n", documents, secondsSince(start));
    }

    /** The relay remembers the last message to each receiver for a while, which must not fill it. */
    private void fanOut(int receivers) throws SQLException {
        long start = System.nanoTime();
        for (int i = 0; i < receivers; i++) {
            enqueue("reader" + i, 0, DOCUMENT_BYTES);
        }
        connection.commit();
        IntStream.range(0, receivers).forEach(i -> awaitStored("reader" + i, 1));
        System.out.printf(
                "%d receivers got one document each in %d s; live heap %d MB%n",
                receivers, secondsSince(start), liveMegabytes());
    }

    /** Measures from the commit until the receiver has handled the message. */
    private void probe(String phase, IntPredicate needsMore) throws SQLException {
        List<Long> millis = new ArrayList<>();
        do {
            var receiver = "probe " + phase + millis.size();
            enqueue(receiver, 0, 0);
            connection.commit();
            long start = System.nanoTime();
            outbox.wake();
            awaitStored(receiver, 1);
            millis.add((System.nanoTime() - start) / 1_000_000);
        } while (needsMore.test(millis.size()));
        millis.sort(null);
        System.out.printf(
                "%d messages to other receivers %s: median %d ms, maximum %d ms; live heap %d MB%n",
                millis.size(), phase, millis.get(millis.size() / 2), millis.getLast(), liveMegabytes());
    }

    private static long liveMegabytes() {
        var memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        return memory.getHeapMemoryUsage().getUsed() / 1_000_000;
    }

    private void enqueue(String receiver, int number, int bytes) {
        var document = new byte[bytes];
        random.nextBytes(document);
        outbox.deliverTo(connection, ArchiveRef.of(system, receiver)).send(new Archive.Store(number, document));
    }

    private Archive.Totals totals(String receiver) {
        return ArchiveRef.of(system, receiver).ask(new Archive.GetTotals());
    }

    private void awaitStored(String receiver, int documents) {
        await().atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .pollInSameThread()
                .until(() -> totals(receiver).stored() >= documents);
        assertThat(totals(receiver)).as(receiver).isEqualTo(new Archive.Totals(documents, 0));
    }

    private static long secondsSince(long startNanos) {
        return Duration.ofNanos(System.nanoTime() - startNanos).toSeconds();
    }

    @Override
    public void close() throws SQLException {
        connection.close();
        outbox.close();
        system.close();
    }
}
