package dev.casty.tests.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import dev.casty.tests.readmodels.TestSchema;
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
}
