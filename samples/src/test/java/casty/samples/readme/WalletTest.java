package casty.samples.readme;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.testkit.CastyTest;
import dev.casty.testkit.Simulation;

class WalletTest {
    @CastyTest(seeds = 20)
    void aPaymentThatIsRepeatedAfterACrashMovesTheMoneyOnce(Simulation sim) {
        WalletRef.of(sim.system(), "ada").credit(1200);

        payBob(sim.system());
        sim.runPartly();
        sim.crash();
        payBob(sim.system());
        sim.runUntilIdle();

        assertRefused(sim.system(), "ada", 701, "can't pay 701 with a balance of 700");
        assertRefused(sim.system(), "bob", 501, "can't pay 501 with a balance of 500");
    }

    @CastyTest
    void anOverdraftOrANegativeAmountIsRefusedAndMovesNoMoney(Simulation sim) {
        WalletRef.of(sim.system(), "ada").credit(100);

        assertRefused(sim.system(), "ada", 101, "can't pay 101 with a balance of 100");
        assertRefused(sim.system(), "ada", -1, "can't pay -1 with a balance of 100");
        sim.runUntilIdle();

        assertRefused(sim.system(), "eve", 1, "can't pay 1 with a balance of 0");
    }

    private static void payBob(ActorSystem system) {
        // region pay
        WalletRef.of(system, "ada").once("order-17").pay("bob", 500);
        // endregion pay
    }

    private static void assertRefused(ActorSystem system, String owner, long cents, String reason) {
        assertThatThrownBy(() -> WalletRef.of(system, owner).pay("eve", cents))
                .isInstanceOf(Declined.class)
                .hasMessage(reason);
    }
}
