package casty.samples.testing.bugs;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

/** Deposits into an account. The bug: another clerk may write between its two asks. */
@Actor
final class Clerk {
    record Deposit(int amount) {}

    final AccountRef account;

    Clerk(AccountRef account) {
        this.account = account;
    }

    @On
    void deposit(Deposit deposit) {
        int balance = account.ask(new Account.Balance());
        account.ask(new Account.Write(balance + deposit.amount()));
    }
}
