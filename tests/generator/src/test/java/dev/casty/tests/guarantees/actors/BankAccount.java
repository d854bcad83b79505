package dev.casty.tests.guarantees.actors;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.tests.guarantees.bank.Bank;
import dev.casty.tests.guarantees.bank.Before;
import dev.casty.tests.guarantees.bank.Overdrawn;
import java.util.ArrayList;
import java.util.List;

/** An account that lists the operations that have changed it, and that may own a {@link Name}. */
@Actor(refusals = Overdrawn.class)
@Durable
@Keyed("shop.bank")
final class BankAccount {

    static final int NO_NAME = -1;

    record Book(int operation, int amount) {}

    /** Takes one cent, and delivers it to another account as the next operation. */
    record Pass(int operation, int to) {}

    record Rename(int name) {}

    record Read() {}

    record Erase() {}

    private final int key;

    List<Integer> operations = new ArrayList<>();
    int balance = Bank.INITIAL_BALANCE;
    int name = NO_NAME;

    BankAccount(int key) {
        this.key = key;
    }

    @On
    Before book(Book book) {
        var before = read(new Read());
        operations.add(book.operation());
        balance += book.amount();
        if (balance < 0) {
            throw new Overdrawn(key, before.operations());
        }
        return before;
    }

    @On
    Before pass(Pass pass, BankAccountContext ctx) {
        ctx.deliverTo(BankAccountRef.of(ctx, pass.to())).send(new Book(pass.operation() + 1, 1));
        return book(new Book(pass.operation(), -1));
    }

    @On
    int rename(Rename rename) {
        int before = name;
        name = rename.name();
        return before;
    }

    @On
    Before read(Read read) {
        return new Before(List.copyOf(operations), balance, name);
    }

    @On
    void erase(Erase erase, BankAccountContext ctx) {
        ctx.erase();
    }
}
