package wallets;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Indexed;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.View;

/** The money of one owner. It handles one call at a time, and replies once its change is stored. */
// region actor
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
    // endregion actor

    // region deposit
    @On
    long deposit(Amount amount) {
        balance += amount.cents();
        return balance;
    }
    // endregion deposit

    // region withdraw
    @On
    long withdraw(Amount amount) {
        if (amount.cents() > balance) {
            throw new RefusedException("Only " + balance + " cents are available");
        }
        balance -= amount.cents();
        return balance;
    }
    // endregion withdraw

    // region pay
    @On
    long pay(WalletRef shop, Amount amount, WalletContext ctx) {
        long left = withdraw(amount);
        ctx.deliverTo(shop).credit(amount);
        return left;
    }

    @On
    void credit(Amount amount) {
        balance += amount.cents();
    }
    // endregion pay

    // region view
    record Row(@Indexed long cents) {}

    @View
    Row row() {
        return new Row(balance);
    }
    // endregion view
}
