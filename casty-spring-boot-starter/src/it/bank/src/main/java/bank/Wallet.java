package bank;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

@Actor
@Durable
@Keyed("wallet")
final class Wallet {
    record Credit(int cents) {}

    record GetBalance() {}

    long balance;

    Wallet(String owner) {}

    @On
    void credit(Credit credit) {
        balance += credit.cents();
    }

    @On
    long balance(GetBalance query) {
        return balance;
    }
}
