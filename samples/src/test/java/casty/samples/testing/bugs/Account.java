package casty.samples.testing.bugs;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

/** An account whose balance is read and written by separate messages. */
@Actor
final class Account {
    record Balance() {}

    record Write(int balance) {}

    int balance;

    @On
    int balance(Balance query) {
        return balance;
    }

    @On
    void write(Write change) {
        balance = change.balance();
    }
}
