package dev.casty.tests.durable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.runtime.durable.Persistence;
import dev.casty.spi.GeneratedRef;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;

/** A leaving node stops all of its actors at once, so each byte that a stop allocates or retains prolongs its pauses. */
class StopCostTest extends DurableFixture {
    @Test
    void stoppingAnActorWithoutCallbacksCreatesNoGuardForThem() {
        var account = account();
        account.ask(new Account.Deposit(1));

        system.close();

        assertThat(GeneratedRef.of(account).target())
                .extracting("cold.durability.turn.persistence", InstanceOfAssertFactories.type(Persistence.class))
                .extracting("staleInstanceGuard")
                .isNull();
    }
}
