package dev.casty.benchmarks.services;

import dev.casty.ActorSystem;
import dev.casty.benchmarks.fork.Database;
import dev.casty.benchmarks.fork.Timing;
import dev.casty.benchmarks.workload.AskWindow;
import dev.casty.postgres.PostgresJournal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;

/** Measures views, the event log and projections on a temporary PostgreSQL server. */
final class PostgresReadModels implements AutoCloseable {
    private static final int BUSY_ACTORS = 1_000;
    private static final int IN_FLIGHT = 64;
    private static final int PAGE = 50;
    private static final int DUE_TIMES = 1_000_000;
    private static final int EVENTS = 10_000;
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final Database database = Database.open(null);
    private final String url = database.newSchema();
    private final ActorSystem system = ActorSystem.builder()
            .journal(PostgresJournal.at(url))
            .askTimeout(PATIENCE)
            .build();
    private final SplittableRandom random = new SplittableRandom(1);
    private final Timing timing;

    PostgresReadModels(Timing timing) throws SQLException {
        this.timing = PostgresSagas.longer(timing);
    }

    /** Compares the time for a page with that of a prepared query on an indexed table with the same rows. */
    void comparePages(int actors) throws Exception {
        AskWindow.ask(actors, this::addListed);
        Database.execute(
                url,
                "CREATE TABLE invoice AS SELECT actor_name, total, due FROM casty_view_listed; CREATE INDEX ON invoice"
                        + " (due, actor_name)");
        Database.execute(url, "VACUUM ANALYZE");
        try (var connection = DriverManager.getConnection(url)) {
            new AlternatingRounds(timing, System::nanoTime)
                    .compare(
                            () -> onePage(ListedInvoiceRef.view(system)
                                    .dueAtLeast(anyStart())
                                    .orderByDue()
                                    .page(PAGE)
                                    .items()
                                    .size()),
                            () -> onePage(selectPage(connection)));
        }
    }

    private int selectPage(Connection connection) throws SQLException {
        record Item(String name, long total, long due) {}
        var items = new ArrayList<Item>();
        try (var query = connection.prepareStatement(
                "SELECT actor_name, total, due FROM invoice WHERE due >= ? ORDER BY due, actor_name LIMIT " + PAGE)) {
            query.setLong(1, anyStart());
            try (var rows = query.executeQuery()) {
                while (rows.next()) {
                    items.add(new Item(rows.getString(1), rows.getLong(2), rows.getLong(3)));
                }
            }
        }
        return items.size();
    }

    private long anyStart() {
        return random.nextInt(DUE_TIMES / 2);
    }

    private static int onePage(int items) {
        AlternatingRounds.verify("the size of a page", items, PAGE);
        return 1;
    }

    void compareViewWrites() throws Exception {
        compareWrites(this::addListed);
    }

    void compareLogWrites() throws Exception {
        compareWrites(this::addLogged);
    }

    /** Compares the database's CPU time per change with that for a plain actor. */
    private void compareWrites(LongFunction<CompletableFuture<Long>> change) throws Exception {
        changeAll(change);
        new AlternatingRounds(timing, database.startCpuTimer()::elapsedNanos)
                .compare(
                        () -> changeAll(change),
                        () -> changeAll(number -> InvoiceRef.of(system, number).askAsync(item())));
    }

    /** Compares a rebuild with a loop that commits each event with its offset, and doesn't even read a log. */
    void compareRebuilds() throws Exception {
        for (int events = 0; events < EVENTS; events += BUSY_ACTORS) {
            changeAll(this::addLogged);
        }
        Database.execute(url, Turnover.TABLE + "; CREATE TABLE progress AS SELECT 0::bigint AS position");
        var report = new Turnover();
        system.projections().start(new TurnoverProjector(report));
        try (var connection = DriverManager.getConnection(url);
                var offset = connection.prepareStatement("UPDATE progress SET position = position + 1")) {
            connection.setAutoCommit(false);
            new AlternatingRounds(timing, System::nanoTime).compare(this::rebuild, () -> {
                report.added(new LoggedInvoice.Added(1, random.nextInt(DUE_TIMES)), connection);
                offset.executeUpdate();
                connection.commit();
                return 1;
            });
        }
    }

    private int rebuild() throws SQLException {
        system.projections().rebuild(Turnover.NAME);
        system.projections().await(Turnover.NAME, PATIENCE);
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement();
                var sum = statement.executeQuery("SELECT sum(cents) FROM turnover")) {
            sum.next();
            AlternatingRounds.verify("the rebuilt turnover", sum.getLong(1), EVENTS);
        }
        return EVENTS;
    }

    private static int changeAll(LongFunction<CompletableFuture<Long>> change) {
        AlternatingRounds.verify("the number of changes", AskWindow.ask(IN_FLIGHT, BUSY_ACTORS, change), BUSY_ACTORS);
        return BUSY_ACTORS;
    }

    private CompletableFuture<Long> addListed(long number) {
        return ListedInvoiceRef.of(system, number).askAsync(item());
    }

    private CompletableFuture<Long> addLogged(long number) {
        return LoggedInvoiceRef.of(system, number).askAsync(item());
    }

    private Invoice.Add item() {
        return new Invoice.Add(1, random.nextInt(DUE_TIMES));
    }

    @Override
    public void close() throws SQLException {
        system.close();
        database.close();
    }
}
