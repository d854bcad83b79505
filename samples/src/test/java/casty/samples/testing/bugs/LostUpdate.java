package casty.samples.testing.bugs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.testkit.CastyTest;
import dev.casty.testkit.Simulation;

/** Two clerks deposit into one account concurrently. */
class LostUpdate {
    // region test
    @CastyTest(seeds = 1000)
    void noDepositIsLost(Simulation sim) {
        AccountRef account = sim.actor("account", AccountRef.spec());
        sim.actor("anna", ClerkRef.spec(account)).send(new Clerk.Deposit(10));
        sim.actor("ben", ClerkRef.spec(account)).send(new Clerk.Deposit(20));
        sim.runUntilIdle();

        assertThat(account.ask(new Account.Balance())).isEqualTo(30);
    }
    // endregion test
}
