package dev.casty.postgres;

import static dev.casty.postgres.Wallet.awaitCredits;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.depth.Rotating;
import dev.casty.depth.Slow;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.Purpose;
import dev.casty.postgres.outbox.OutboxTable;
import dev.casty.postgres.outbox.OutboxTransfer;
import dev.casty.postgres.outbox.ReceiverScan;
import dev.casty.postgres.outbox.SqlOutboxTable;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Interrupts a transfer between its statements. The guarantees checker does so at random, in simulation. */
@Rotating
@Slow
class OutboxTransferTest {
    private static final List<String> TABLES = List.of("actor", "entry", "writer", "fence", "outbox");

    // Each statement of a transfer has one step before it and one after it.
    private static final int AFTER_BEGIN = 5;
    private static final int BEFORE_RESERVE = 8;
    private static final int AFTER_RESERVE = 9;
    private static final int BEFORE_TAKE = 10;
    private static final int AFTER_TAKE = 11;

    private final Sql sql = new Sql();
    private final PostgresJournal journal = sql.journal();
    private ActorSystem system = ActorSystem.builder().journal(journal).build();
    private DatabaseConnection connection;
    private OutboxTable table;

    @BeforeEach
    void connect() throws SQLException {
        connection = journal.connector(Purpose.onPrimary()).connect();
        table = new SqlOutboxTable(connection);
    }

    @AfterEach
    void stop() {
        connection.close();
        system.close();
    }

    private WalletRef wallet() {
        return WalletRef.of(system, "ada");
    }

    /** The wallet records the size of the message. */
    private void enqueue(int size) throws SQLException {
        try (var outbox = PostgresOutbox.open(journal, system);
                var transaction = sql.hold("SELECT")) {
            outbox.deliverTo(transaction, wallet()).send(new Wallet.Attach(wallet(), new byte[size]));
            transaction.commit();
        }
    }

    private void drain() throws SQLException {
        var transfer = new OutboxTransfer(system);
        while (table.epoch().isPresent()) {
            transfer.step(table, UUID.randomUUID());
        }
    }

    private void transfer(int step, Executable interruption) throws SQLException {
        var steps = new AtomicInteger();
        var interrupted = (OutboxTable) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {OutboxTable.class}, (proxy, method, arguments) -> {
                    if (steps.incrementAndGet() == step) {
                        interruption.execute();
                    }
                    var result = method.invoke(table, arguments);
                    if (steps.incrementAndGet() == step) {
                        interruption.execute();
                    }
                    return result;
                });
        new OutboxTransfer(system).step(interrupted, UUID.randomUUID());
    }

    private void restart(Runnable meanwhile) {
        system.close();
        meanwhile.run();
        system = ActorSystem.builder().journal(journal).build();
    }

    private void forEachTable(String statement) {
        sql.run(TABLES.stream().map(each -> statement.replace("#", each)).collect(Collectors.joining(";")));
    }

    @ParameterizedTest
    @ValueSource(ints = {AFTER_BEGIN, BEFORE_RESERVE, AFTER_RESERVE, BEFORE_TAKE, AFTER_TAKE})
    void aPausedTransferRepeatsNothingThatOthersHaveRelayedMeanwhile(int step) throws SQLException {
        enqueue(1);

        transfer(step, () -> {
            drain();
            enqueue(2);
            drain();
        });
        enqueue(3);
        drain();

        awaitCredits(wallet(), 1, 2, 3);
    }

    @ParameterizedTest
    @ValueSource(ints = {BEFORE_TAKE, AFTER_TAKE})
    void theNextProcessCompletesAnAbortedTransfer(int step) throws SQLException {
        enqueue(1);

        assertThatThrownBy(() -> transfer(step, () -> {
                    throw new SQLException("connection lost");
                }))
                .hasMessage("connection lost");
        restart(() -> {});
        enqueue(2);
        drain();

        awaitCredits(wallet(), 1, 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"TRUNCATE $.casty_# CASCADE", "DELETE FROM $.casty_#"})
    void aTransferFromBeforeARestoreDoesNotDeleteTheRestoredRows(String clear) throws SQLException {
        enqueue(1);
        restart(() -> forEachTable("CREATE TABLE $.backup_# AS TABLE $.casty_#"));
        enqueue(2);

        transfer(AFTER_TAKE, () -> restart(() -> forEachTable(clear + "; INSERT INTO $.casty_# TABLE $.backup_#")));
        enqueue(3);
        drain();

        awaitCredits(wallet(), 1, 3);
    }

    @Test
    void aRowThatIsLostAfterItWasReadIsNotDelivered() throws SQLException {
        enqueue(1);

        transfer(BEFORE_RESERVE, () -> sql.run("DELETE FROM $.casty_outbox"));
        enqueue(2);
        drain();

        awaitCredits(wallet(), 2);
    }

    @Test
    void largeMessagesAreSpreadOverBatches() throws SQLException {
        for (int i = 0; i < 4; i++) {
            enqueue(200_000 + i);
        }

        var quota = new ReceiverScan.Quota(table.nextPage().rows().getFirst(), 4);
        assertThat(table.readBatch(List.of(quota))).hasSize(3);
        drain();
        awaitCredits(wallet(), 200_000, 200_001, 200_002, 200_003);
    }
}
