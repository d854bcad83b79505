package dev.casty.tests.rules;

import static java.time.Duration.ofSeconds;

import dev.casty.Behavior;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;

/** A second durable actor class besides {@link Teller}, with a behavior that has no handler for its reminder. */
@Actor
@Durable
final class Vault {
    record Deposit() {}

    record LockWithDepositDue() {}

    record Unlock() {}

    int deposits;

    @On
    int deposit(Deposit order) {
        return ++deposits;
    }

    @On
    void lock(LockWithDepositDue order, VaultContext ctx) {
        ctx.remind("deposit", ofSeconds(1), new Deposit());
        ctx.become(new Locked());
    }

    final class Locked implements Behavior {
        @On
        void unlock(Unlock order, VaultContext ctx) {
            ctx.unbecome();
        }
    }
}
