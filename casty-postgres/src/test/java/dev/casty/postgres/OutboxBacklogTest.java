package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.depth.Depth;
import dev.casty.depth.Jvm;
import dev.casty.depth.Rotating;
import dev.casty.depth.Slow;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectReport;
import dev.casty.inspect.RepairAction;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.outbox.OutboxPoller;
import dev.casty.postgres.outbox.OutboxRelay;
import dev.casty.postgres.outbox.OutboxRelayRef;
import dev.casty.postgres.outbox.OutboxTable;
import dev.casty.postgres.outbox.OutboxTransfer;
import dev.casty.postgres.outbox.OutboxTransfer.Outcome;
import dev.casty.postgres.outbox.ReceiverScan;
import dev.casty.postgres.outbox.SqlOutboxTable;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Receivers that are down, whose messages must wait in the table. The tests run the transfers themselves. */
@Slow
@Rotating
class OutboxBacklogTest {
    private static final int LARGE = 200_000;
    private static final String DROP_INDEX = "DROP INDEX $.casty_outbox_receiver";
    private static final String COUNT_INDEX = "SELECT count(to_regclass('$.casty_outbox_receiver'))";

    private final Sql sql = new Sql();
    private final PostgresJournal journal = sql.journal().timeout(Eventually.LIMIT);
    private final ActorSystem system =
            ActorSystem.builder().journal(journal).askTimeout(Eventually.LIMIT).build();
    private final PostgresOutbox outbox = PostgresOutbox.open(journal, system);
    private final OutboxTransfer transfer = new OutboxTransfer(system);
    private DatabaseConnection connection;
    private OutboxTable table;

    @BeforeEach
    void connect() throws SQLException {
        connection = journal.connector(OutboxPoller.PURPOSE).connect();
        table = new SqlOutboxTable(connection);
    }

    @AfterEach
    void stop() {
        connection.close();
        outbox.close();
        system.close();
    }

    private void enqueue(String receiver, int messages, int bytes) throws SQLException {
        try (var transaction = sql.hold("SELECT")) {
            var archive = outbox.deliverTo(transaction, ArchiveRef.of(system, receiver));
            for (int number = 0; number < messages; number++) {
                archive.send(new Archive.Store(number, new byte[bytes]));
            }
            transaction.commit();
        }
    }

    /** Adds copies of the first row. In the receiver's name, {@code n} is the number of the copy. */
    private void copyFirstRow(String receiver, int copies) {
        sql.run("""
            INSERT INTO $.casty_outbox (receiver, receiver_type, message_type, signature, payload)
            SELECT %s, receiver_type, message_type, signature, payload
            FROM (SELECT * FROM $.casty_outbox ORDER BY position LIMIT 1) first, generate_series(1, %d) n
            """.formatted(receiver, copies));
    }

    private Outcome round() throws SQLException {
        var outcome = Outcome.UNFINISHED;
        while (outcome == Outcome.UNFINISHED) {
            outcome = transfer.step(table, UUID.randomUUID());
        }
        return outcome;
    }

    private void transferUntilBlocked() throws SQLException {
        var outcome = round();
        while (outcome == Outcome.PROGRESSED) {
            outcome = round();
        }
        assertThat(outcome).isEqualTo(Outcome.BLOCKED);
    }

    private void awaitStored(String receiver, int messages) {
        Eventually.holds(() -> {
            round();
            assertThat(ArchiveRef.of(system, receiver).ask(new Archive.GetTotals()))
                    .isEqualTo(new Archive.Totals(messages, 0));
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBacklogWaitsInTheTableWithoutHoldingUpOthersAndThenArrivesInOrder(boolean hasIndex) throws SQLException {
        if (!hasIndex) {
            sql.run(DROP_INDEX);
        }
        enqueue("down-large", 12, LARGE);
        enqueue("down-small", 2_500, 0);
        transferUntilBlocked();
        enqueue("up", 3, LARGE);

        awaitStored("up", 3);
        assertThat(sql.run("SELECT DISTINCT receiver FROM $.casty_outbox")).hasSize(2);

        List.of("down-large", "down-small")
                .forEach(each -> ArchiveRef.of(system, each).ask(new Archive.Open()));
        awaitStored("down-large", 12);
        awaitStored("down-small", 2_500);
    }

    @Test
    void deadLettersKeepTheirReceiversLaterMessagesInTheTableUntilTheyAreDropped() throws SQLException {
        try (var transaction = sql.hold("SELECT")) {
            var archive = outbox.deliverTo(transaction, ArchiveRef.of(system, "picky"));
            for (int i = 0; i < 40; i++) { // more than one receiver's share in any heap
                archive.send(new Archive.Store(-1, new byte[LARGE]));
            }
            transaction.commit();
        }
        enqueue("picky", 1, 0);
        var operations = system.inspector().operations();
        var deadLetters = EffectFilter.all().withStatus(EffectReport.Status.DEAD_LETTER);

        Eventually.holds(() -> {
            transferUntilBlocked();
            int waiting = Integer.parseInt(sql.value("SELECT count(*) FROM $.casty_outbox"));
            assertThat(operations.effects(deadLetters, "", 100).join().effects())
                    .hasSize(41 - waiting);
            assertThat(round()).isEqualTo(Outcome.BLOCKED);
        });
        enqueue("up", 1, LARGE);
        awaitStored("up", 1);

        Eventually.holds(() -> {
            operations.repair(RepairAction.DROP, deadLetters).join();
            round();
            assertThat(table.epoch()).isEmpty();
        });
        awaitStored("picky", 1);
    }

    @Test
    void aReceiverIsFoundBehindMoreThanAPageOfBlockedOnes() throws SQLException {
        enqueue("down", 1, 0);
        copyFirstRow("'archive-down' || n", ReceiverScan.PAGE_RECEIVERS + 1);
        sql.run("UPDATE $.casty_outbox SET retry_at = 'infinity'");
        enqueue("up", 1, 0);

        awaitStored("up", 1);
    }

    @Test
    void pollingBehindABlockedBacklogReadsAFewRowsAndWritesNothing() throws SQLException {
        sql.run("ANALYZE $.casty_outbox"); // the plans are made for an empty table, and cached
        for (int i = 0; i < 10; i++) {
            enqueue("up" + i, 1, 0);
            awaitStored("up" + i, 1);
        }
        enqueue("down", 1, 0);
        copyFirstRow("receiver", 20_000);
        transferUntilBlocked();
        enqueue("up", 1, 0);

        long rowsRead = connection.inTransaction(() -> {
            var fetched = "SELECT sum(pg_stat_get_xact_tuples_fetched(indexrelid)) FROM pg_index WHERE indrelid ="
                    + " ?::regclass";
            long before = connection.queryLong(fetched, connection.tables().name("outbox"));
            var page = table.nextPage().rows();
            assertThat(table.readBatch(List.of(new ReceiverScan.Quota(page.getLast(), 256))))
                    .hasSize(1);
            return connection.queryLong(fetched, connection.tables().name("outbox")) - before;
        });
        assertThat(rowsRead).isBetween(1L, 10L);

        awaitStored("up", 1);
        var relay = OutboxRelayRef.of(system);
        long version = relay.ask(new OutboxRelay.Begin()).version();
        assertThat(round()).isEqualTo(Outcome.BLOCKED);
        assertThat(relay.ask(new OutboxRelay.Begin(table.nextPage().rows())))
                .isEqualTo(new OutboxRelay.LastBatch(version, List.of(), List.of(0)));
    }

    @Test
    void theRelayRefusesExcessRowsFromAPollerThatDoesNotAskForRoom() throws SQLException {
        enqueue("down", 12, LARGE);
        transferUntilBlocked();
        var relay = OutboxRelayRef.of(system);
        var ticket = UUID.randomUUID();
        var rows = table.readBatch(
                List.of(new ReceiverScan.Quota(table.nextPage().rows().getFirst(), 256)));

        relay.ask(new OutboxRelay.Reserve(relay.ask(new OutboxRelay.Begin()).version(), ticket));
        var taken = relay.ask(new OutboxRelay.Take(ticket, rows));

        assertThat(taken.isTooLate()).isFalse();
        assertThat(taken.ids()).isEmpty();
    }

    @Test
    void aTableOfAnEarlierReleaseGetsItsIndexUnlessItIsBusy() throws SQLException {
        sql.run(DROP_INDEX);
        try (var writing = sql.hold("LOCK $.casty_outbox IN ROW EXCLUSIVE MODE")) {
            PostgresOutbox.open(journal, system).close();
            assertThat(sql.value(COUNT_INDEX)).isEqualTo("0");
            writing.commit();
        }

        PostgresOutbox.open(journal, system).close();

        assertThat(sql.value(COUNT_INDEX)).isEqualTo("1");
    }

    @Test
    void aBacklogLargerThanTheHeapIsDelivered() throws IOException, InterruptedException {
        int megabytes = Depth.of(40, 60, 2_000);
        var exit = Jvm.of(OutboxAtScale.class, Depth.isBeforeRelease() ? "-Xmx128m" : "-Xmx56m")
                .run(String.valueOf(megabytes), Depth.isBeforeRelease() ? "5000" : "20");

        System.out.print(exit.requireSuccess());
    }
}
