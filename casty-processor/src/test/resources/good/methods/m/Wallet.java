package m;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Sensitive;

/** Has every way to call an operation. */
@Actor(methods = true)
@Durable
@Keyed("purse")
public final class Wallet {
    long balance;

    public Wallet(String id) {}

    @On
    public long deposit(long cents, @Sensitive String card) {
        return balance += cents;
    }

    @On
    void expire() {
        balance = 0;
    }
}
