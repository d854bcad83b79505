package dev.casty.tests.calls;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

// region card
@Actor(refusals = InsufficientFunds.class)
@Durable
@Keyed("gift-card")
final class Card {
    record Spend(long cents) {}

    long balance = 100;

    Card(String number) {}

    @On
    long spend(Spend order) {
        balance -= order.cents();
        if (balance < 0) {
            throw new InsufficientFunds(-balance); // the subtraction is rolled back
        }
        return balance;
    }
}
// endregion card
