package dev.casty.tests.calls;

import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A keyed receiver that emits an event for each deposit. */
@Actor
@Durable
@Keyed(value = "account", idle = "2s")
@Emits(Account.Deposited.class)
final class Account {
    /** Throws if the amount is negative. */
    record Deposit(int cents) {}

    record Deposited(int cents) {}

    /** Answered with the balance after the next deposit. */
    record Await() {}

    /** Stashed by the instance that has handled {@link Freeze}. */
    record Withdraw(int cents) {}

    /** Closes the account a second later. */
    record Freeze() {}

    record Close() {}

    record Balance() {}

    int balance;

    @Nullable
    ReplyTo<Integer> waiter;

    private transient boolean isFrozen;

    Account(String owner) {
        Objects.requireNonNull(owner, "owner");
    }

    @On
    int deposit(Deposit order, AccountContext ctx) {
        balance += order.cents();
        ctx.emit(new Deposited(order.cents()));
        if (order.cents() < 0) {
            throw new IllegalArgumentException("cents must not be negative, but was " + order.cents());
        } else if (waiter != null) {
            waiter.send(balance);
            waiter = null;
        }
        return balance;
    }

    @On
    void await(Await order, ReplyTo<Integer> replyTo) {
        waiter = replyTo;
    }

    @On
    int withdraw(Withdraw order, AccountContext ctx) {
        if (isFrozen) {
            ctx.stash();
        } else {
            balance -= order.cents();
        }
        return balance;
    }

    @On
    void freeze(Freeze order, AccountContext ctx) {
        isFrozen = true;
        ctx.schedule(Duration.ofSeconds(1), new Close());
    }

    @On
    int close(Close order, AccountContext ctx) {
        ctx.deleteState();
        return balance;
    }

    @On
    int balance(Balance query) {
        return balance;
    }
}
