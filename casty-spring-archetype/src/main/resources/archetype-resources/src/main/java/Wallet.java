package $package;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

/** The money of one owner. It handles one call at a time, and replies once its change is stored. */
@Actor(methods = true, refusals = RefusedException.class)
@Durable
@Keyed("wallet")
final class Wallet {
    long balance;

    Wallet(String owner) {}

    @On
    long getBalance() {
        return balance;
    }

    @On
    long deposit(Amount amount) {
        balance += amount.cents();
        return balance;
    }

    @On
    long withdraw(Amount amount) {
        if (amount.cents() > balance) {
            throw new RefusedException("Only " + balance + " cents are available");
        }
        balance -= amount.cents();
        return balance;
    }
}
