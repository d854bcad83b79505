package dev.casty.benchmarks.services;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.RequestRetention;

/**
 * A durable counter that changes with or without an event. Its request ids expire during a run, because a file journal
 * keeps them in the actor's state, and millions of them would exceed the memory budget.
 */
@Actor
@Durable
@Keyed("account")
@Emits(Account.Credited.class)
@RequestRetention(time = "5s")
final class Account {
    record Credit(boolean emits) {}

    record Balance() {}

    record Credited(long balance) {}

    final String owner;
    long balance;

    Account(String owner) {
        this.owner = owner;
    }

    @On
    long credit(Credit order, AccountContext ctx) {
        balance++;
        if (order.emits()) {
            ctx.emit(new Credited(balance));
        }
        return balance;
    }

    @On
    long balance(Balance query) {
        return balance;
    }
}
