package casty.samples.sagas;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

/** Starts with 1,000 euros, and is never overdrawn. */
@Actor
@Durable
@Keyed("account")
final class Account {
    record Change(long euros) {}

    long euros = 1_000;

    Account(String owner) {}

    @On
    long change(Change change, AccountContext ctx) {
        if (euros + change.euros() < 0) {
            ctx.refuse(new IllegalStateException("insufficient funds"));
        } else {
            euros += change.euros();
        }
        return euros;
    }
}
