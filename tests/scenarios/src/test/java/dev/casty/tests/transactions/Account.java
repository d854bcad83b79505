package dev.casty.tests.transactions;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.EventLog;
import dev.casty.annotation.Indexed;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.View;
import java.time.Duration;

@Actor(refusals = InsufficientFunds.class)
@Durable
@Keyed("tx_account")
@Emits(Account.Booked.class)
@EventLog
final class Account {
    record Credit(long cents) {}

    record Debit(long cents) {}

    record Balance() {}

    /** Credits another account by a delivery, by a plain message and by a reminder, with one cent each. */
    record Notify(int other) {}

    record Close() {}

    /** Changes the balance, and then does something that must fail. */
    record Misbehave(How how) {}

    enum How {
        THROW,
        REFUSE,
        STASH,
        ERASE,
        ASK,
        TRANSACTION
    }

    record Booked(long cents) {}

    record Row(@Indexed long balance) {}

    long balance;

    Account(int number) {}

    @On
    long credit(Credit credit, AccountContext ctx) {
        return book(credit.cents(), ctx);
    }

    @On
    long debit(Debit debit, AccountContext ctx) {
        if (debit.cents() > balance) {
            throw new InsufficientFunds(debit.cents() - balance);
        }
        return book(-debit.cents(), ctx);
    }

    @On
    long balance(Balance question) {
        return balance;
    }

    @On
    void notify(Notify notify, AccountContext ctx) {
        ctx.deliverTo(AccountRef.of(ctx, notify.other())).send(new Credit(1));
        AccountRef.of(ctx, notify.other()).send(new Credit(1));
        ctx.remind("interest", Duration.ofMillis(300), new Credit(1));
    }

    @On
    void close(Close close, AccountContext ctx) {
        ctx.deleteState();
    }

    @On
    void misbehave(Misbehave misbehave, AccountContext ctx) {
        book(1_000, ctx);
        var other = AccountRef.of(ctx, 99);
        switch (misbehave.how()) {
            case THROW -> throw new IllegalArgumentException("a bug");
            case REFUSE -> ctx.refuse(new IllegalArgumentException("no"));
            case STASH -> ctx.stash();
            case ERASE -> ctx.erase();
            case ASK -> other.ask(new Balance());
            case TRANSACTION ->
                ctx.system().transaction(other).run(tx -> other.within(tx).ask(new Credit(1)));
        }
    }

    @View
    Row row() {
        return new Row(balance);
    }

    private long book(long cents, AccountContext ctx) {
        balance += cents;
        ctx.emit(new Booked(cents));
        return balance;
    }
}
