package dev.casty.postgres;

import static dev.casty.postgres.Wallet.awaitCredits;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.depth.Slow;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The outbox as an application uses it. {@link OutboxTransferTest} injects the faults. */
@Slow
class OutboxTest {
    private final Sql sql = new Sql();
    private final PostgresJournal journal = sql.journal();
    private final ActorSystem system = ActorSystem.builder().journal(journal).build();
    private final WalletRef ada = WalletRef.of(system, "ada");
    private final WalletRef bob = WalletRef.of(system, "bob");
    private PostgresOutbox outbox;
    private Connection connection;

    @BeforeEach
    void start() throws SQLException {
        // region start
        outbox = PostgresOutbox.start(journal, system);
        // endregion start
        connection = sql.hold("SET search_path = $");
    }

    @AfterEach
    void stop() throws SQLException {
        connection.close();
        outbox.close();
        system.close();
    }

    private void credit(WalletRef wallet, int cents) {
        outbox.deliverTo(connection, wallet).send(new Wallet.Credit(cents));
    }

    @Test
    void aMessageIsDeliveredAfterTheCommitAndItsRowIsDeleted() throws SQLException {
        sql.run("CREATE TABLE $.users (name text)");
        var user = "a/b \uD83D\uDED2'; DROP TABLE {outbox}; --";

        // region enqueue
        connection.setAutoCommit(false);
        try (var insert = connection.prepareStatement("INSERT INTO users (name) VALUES (?)")) {
            insert.setString(1, user);
            insert.executeUpdate();
        }
        outbox.deliverTo(connection, WalletRef.of(system, user)).send(new Wallet.Credit(500));
        connection.commit();
        // endregion enqueue

        awaitCredits(WalletRef.of(system, user), 500);
        Eventually.holds(
                () -> assertThat(sql.run("SELECT id FROM $.casty_outbox")).isEmpty());
    }

    @Test
    void aDeliveredMessageLeavesTheRelaysEntries() throws SQLException {
        var document = "a passport".getBytes(StandardCharsets.UTF_8);
        outbox.deliverTo(connection, ada).send(new Wallet.Attach(ada, document));
        connection.commit();
        awaitCredits(ada, document.length);

        var copies =
                "SELECT 1 FROM $.%s t WHERE t::text LIKE '%%" + HexFormat.of().formatHex(document) + "%%'";
        Eventually.holds(() -> {
            for (var table : sql.run("SELECT tablename FROM pg_tables WHERE schemaname = '$'")) {
                assertThat(sql.run(copies.formatted(table))).as(table).isEmpty();
            }
        });
    }

    @Test
    void aRollbackDiscardsItsMessages() throws SQLException {
        credit(ada, 1);
        connection.rollback();
        credit(ada, 2);
        var savepoint = connection.setSavepoint();
        credit(ada, 3);
        connection.rollback(savepoint);
        credit(ada, 4);
        connection.commit();

        awaitCredits(ada, 2, 4);
    }

    @Test
    void anOpenTransactionNeitherDelaysLaterOnesNorIsSkipped() throws SQLException {
        try (var slow = sql.hold("SELECT")) {
            outbox.deliverTo(slow, ada).send(new Wallet.Credit(1));
            credit(ada, 2);
            connection.commit();
            awaitCredits(ada, 2);

            slow.commit();
        }

        awaitCredits(ada, 2, 1);
    }

    @Test
    void aMessageMayReferToKeyedActors() throws SQLException {
        outbox.deliverTo(connection, ada).send(new Wallet.Gift(bob, bob.as(Wallet.Credit.class)));
        connection.commit();

        awaitCredits(bob, 1, 2);
    }

    @Test
    void aMessageWhoseHandlerFailsIsKeptAsADeadLetterOfTheRelay() throws SQLException {
        credit(ada, -1);
        credit(ada, 2);
        connection.commit();

        awaitCredits(ada, 2);
        Eventually.holds(() -> assertThat(
                        system.inspector().history("/casty_outbox").join())
                .hasValueSatisfying(history -> assertThat(history.pending().refused())
                        .singleElement()
                        .satisfies(letter -> assertThat(letter.receiver()).isEqualTo("/wallet-ada"))));
    }

    @Test
    void anUnreadableRowHoldsUpOnlyItsReceiverUntilItIsRepaired() throws SQLException {
        var moreThanABatch = IntStream.range(0, 300).boxed().toList();
        moreThanABatch.forEach(cents -> credit(ada, cents));
        credit(bob, 1);
        try (var statement = connection.createStatement()) {
            statement.execute("UPDATE casty_outbox SET receiver_type = 'shop.Removed' WHERE position = 1");
        }
        connection.commit();

        awaitCredits(bob, 1);
        Eventually.holds(() -> assertThat(List.of(outbox.pendingMessages(), outbox.unreadableMessages()))
                .containsExactly(300L, 1L));
        assertThat(sql.value("SELECT max(error) FROM $.casty_outbox")).contains("no actor class shop.Removed");
        awaitCredits(ada);

        sql.run("UPDATE $.casty_outbox SET receiver_type = 'dev.casty.postgres.Wallet', retry_at = NULL");

        awaitCredits(ada, moreThanABatch.toArray(Integer[]::new));
    }

    @Test
    void misuseFailsAtOnceAndLeavesTheTransactionUsable() throws SQLException {
        var unkeyed = system.actor("account", AccountRef.spec());
        var spawned = system.actor("purse", WalletRef.spec("ada"));
        var enqueuing = outbox.deliverTo(connection, ada);

        assertThatThrownBy(() -> outbox.deliverTo(connection, unkeyed)).hasMessageContaining("@Durable and @Keyed");
        assertThatThrownBy(() -> credit(spawned, 1)).hasMessageContaining("/purse must be a @Keyed actor");
        assertThatThrownBy(() -> enqueuing.send(new Wallet.Attach(unkeyed, new byte[0])))
                .hasMessageContaining("/account must be a @Keyed actor");
        assertThatThrownBy(() -> enqueuing.send(new Wallet.Attach(bob, new byte[262_144])))
                .hasMessageContaining("at most 262144 bytes");
        assertThatThrownBy(() -> enqueuing.ask(new Wallet.Credit(1))).hasMessageContaining("Use send");
        assertThatThrownBy(() -> PostgresOutbox.start(sql.journal(), system)).hasMessageContaining("never opened");
        credit(ada, 2);
        connection.setAutoCommit(true);
        assertThatThrownBy(() -> credit(ada, 3)).hasMessageContaining("auto-commit");

        awaitCredits(ada, 2);
    }

    @Test
    void withoutMigrationTheTableMustBeCreatedFromTheScript() {
        var manual = journal.prefix("shop_").migrate(false);
        sql.run(manual.script());
        try (var other = ActorSystem.builder().journal(manual).build()) {
            assertThatThrownBy(() -> PostgresOutbox.start(manual, other))
                    .hasMessageContainingAll("shop_outbox", "Automatic migration is turned off");

            sql.run(PostgresOutbox.script(manual).repeat(2));

            PostgresOutbox.start(manual, other).close();
        }
    }
}
