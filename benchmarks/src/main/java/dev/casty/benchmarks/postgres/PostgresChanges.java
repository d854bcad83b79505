package dev.casty.benchmarks.postgres;

import dev.casty.ActorSystem;
import dev.casty.benchmarks.page.NumberFormats;
import dev.casty.benchmarks.page.Table;
import dev.casty.benchmarks.workload.AskWindow;
import dev.casty.postgres.PostgresJournal;
import dev.casty.testkit.postgres.PostgresServer;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

/**
 * Measures write throughput on PostgreSQL for durable actors, hand-written SQL and Pekko Persistence. They are
 * interleaved on one server, so that background load affects them equally. The benchmark starts its own server unless
 * it is given a URL.
 */
final class PostgresChanges {
    private static final int IN_FLIGHT = 512;
    /** The size of Pekko's connection pool, tuned for a machine with few cores. */
    private static final int FEW_CONNECTIONS = 4;
    /** Enough for the JIT compiler to finish. */
    private static final int WARM_UP_ROUNDS = 20;

    private static final int ROUNDS = 9;

    private PostgresChanges() {}

    /**
     * Optionally takes the JDBC URL, including the user, of a database in which the benchmark may overwrite the tables
     * {@code casty_*}, {@code hand_*} and Pekko's. Without it, starts a new server.
     */
    public static void main(String... args) throws SQLException {
        if (args.length > 0) {
            measure(args[0]);
            return;
        }
        try (var server = PostgresServer.start("fsync=on")) {
            measure(server.url());
        }
    }

    private static void measure(String url) throws SQLException {
        createTables(url);
        PekkoTills.createTables(url);
        try (var system = ActorSystem.builder().journal(PostgresJournal.at(url)).build();
                var rows = new RowsByHand(url, IN_FLIGHT);
                var row = new RowsByHand(url, 1);
                var pekko = new PekkoTills("tuned", url + PekkoTills.BATCHED_INSERTS, FEW_CONNECTIONS, IN_FLIGHT);
                var untuned = new PekkoTills("untuned", url, PekkoTills.DEFAULT_CONNECTIONS, IN_FLIGHT)) {
            var tills = IntStream.range(0, IN_FLIGHT)
                    .mapToObj(each -> system.actor("till-" + each, TillRef.spec()))
                    .toArray(TillRef[]::new);
            var take = new Till.Take(1);
            compare(
                    IN_FLIGHT + " in flight",
                    new Peer("hand-written, all in one statement", IN_FLIGHT, rows::write),
                    many("Casty", i -> tills[(int) (i % IN_FLIGHT)].askAsync(take)),
                    many("Pekko Persistence", pekko::take),
                    many("Pekko Persistence, with default pool and driver settings", untuned::take));
            compare(
                    "one in flight",
                    new Peer("hand-written", 1, row::write),
                    new Peer("Casty", 1, size -> {
                        for (int i = 0; i < size; i++) {
                            tills[0].ask(take);
                        }
                    }),
                    new Peer("Pekko Persistence", 1, size -> AskWindow.ask(1, size, pekko::take)));
        }
    }

    private static Peer many(String name, LongFunction<CompletableFuture<Long>> ask) {
        return new Peer(name, IN_FLIGHT, size -> AskWindow.ask(IN_FLIGHT, size, ask));
    }

    private static void createTables(String url) throws SQLException {
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            statement.execute(
                    "DROP TABLE IF EXISTS hand_actor, hand_entry, hand_writer, hand_fence, hand_state, hand_version");
            statement.execute(PostgresJournal.at(url).prefix("hand_").script());
        }
    }

    /** Measures the peers and prints a table, with each median relative to the first peer's. */
    private static void compare(String title, Peer... peers) throws SQLException {
        for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
            for (var peer : peers) {
                peer.turn(round >= 0);
            }
        }
        var table = new Table(List.of(
                title,
                "changes per second",
                "ratio to hand-written",
                "microseconds per change",
                "server CPU, microseconds"));
        for (var peer : peers) {
            table.row(List.of(
                    peer.name(),
                    NumberFormats.spread(peer.rates(), NumberFormats::rate),
                    NumberFormats.ratio(peer.rates().median() / peers[0].rates().median()),
                    NumberFormats.whole(1e6 / peer.rates().median()),
                    NumberFormats.digits(peer.serverMicros())));
        }
        System.out.println(table);
    }
}
