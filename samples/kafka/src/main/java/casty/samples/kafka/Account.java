package casty.samples.kafka;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

/** An account that emits its balance after each payment. */
// region account
@Actor
@Durable
@Keyed("account")
@Emits(value = Account.Booked.class, to = BalancePublisher.class)
final class Account {
    record Book(int cents) {}

    record Booked(long balance) {}

    long balance;

    Account(String owner) {}

    @On
    void book(Book payment, AccountContext ctx) {
        balance += payment.cents();
        ctx.emit(new Booked(balance));
    }
}
// endregion account
