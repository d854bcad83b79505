package dev.casty.tests.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.depth.Slow;
import dev.casty.postgres.PostgresOutbox;
import dev.casty.tests.fixtures.TestSchema;
import java.sql.SQLException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

@Slow
class PostgresTransactionsTest extends TransactionContract {
    @Override
    void deploy(Consumer<Deployment> test) {
        Deployment.postgres(1, test);
    }

    @Test
    void theLogHasTheParticipantsInTheOrderOfTheirFirstAsks() {
        TestSchema.assumeInstalled();
        var schema = TestSchema.create();
        try (var system = schema.start()) {
            var accounts =
                    Stream.of(3, 1, 2).map(each -> AccountRef.of(system, each)).toList();
            system.transaction(accounts)
                    .run(tx -> accounts.forEach(each -> each.within(tx).ask(new Account.Credit(1))));
        }

        assertThat(schema.strings("SELECT right(emitter, 1) FROM casty_event ORDER BY id"))
                .containsExactly("3", "1", "2");
    }

    @Test
    void aBlockCannotUseTheOutbox() throws SQLException {
        var schema = TestSchema.create();
        var journal = schema.journal();
        try (var system = ActorSystem.builder().journal(journal).build();
                var outbox = PostgresOutbox.start(journal, system);
                var connection = schema.connect()) {
            var account = AccountRef.of(system, 1);
            connection.setAutoCommit(false);

            assertThatThrownBy(() -> system.transaction(account)
                            .run(tx -> outbox.deliverTo(connection, account).send(new Account.Credit(1))))
                    .hasMessageContaining("must not use the outbox");
        }
    }
}
