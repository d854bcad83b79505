package dev.casty.tests.transactions;

import dev.casty.ActorSystem;
import dev.casty.annotation.On;
import dev.casty.annotation.Projection;
import dev.casty.stream.Logged;

/** Credits account 2 for an event, and then fails, so that it gets the event again. */
@Projection(value = "tx_bonus", of = Account.class)
record Bonus(ActorSystem system, boolean hasId) {
    @On
    void booked(Logged<Account.Booked> booked) {
        var account = AccountRef.of(system, 2);
        var plain = system.transaction(account);
        (hasId ? plain.once("bonus") : plain).run(tx -> account.within(tx).ask(new Account.Credit(5)));
        throw new IllegalStateException("fails after the commit");
    }
}
