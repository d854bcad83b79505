package $package;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

/** The money of one owner. It handles one message at a time, and replies once its change is stored. */
@Actor(refusals = RefusedException.class)
@Durable
@Keyed("wallet")
final class Wallet {
    long balance;

    Wallet(String owner) {}

    record GetBalance() {}

    @On
    long getBalance(GetBalance query) {
        return balance;
    }

    record Deposit(Amount amount) {}

    @On
    long deposit(Deposit deposit) {
        balance += deposit.amount().cents();
        return balance;
    }

    record Withdraw(Amount amount) {}

    @On
    long withdraw(Withdraw withdrawal) {
        if (withdrawal.amount().cents() > balance) {
            throw new RefusedException("Only " + balance + " cents are available");
        }
        balance -= withdrawal.amount().cents();
        return balance;
    }
}
