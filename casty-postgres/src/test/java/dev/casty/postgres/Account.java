package dev.casty.postgres;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;

/** A durable account with a balance. */
@Actor
@Durable
final class Account {
    record Pay(int amount) {}

    record Balance() {}

    long balance;

    @On
    long pay(Pay order) {
        balance += order.amount();
        return balance;
    }

    @On
    long balance(Balance question) {
        return balance;
    }
}
