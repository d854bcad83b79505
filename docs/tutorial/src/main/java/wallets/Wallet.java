package wallets;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Indexed;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.View;

/** The money of one owner. It handles one message at a time, and replies once its change is stored. */
// region actor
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
    // endregion actor

    // region deposit
    record Deposit(Amount amount) {}

    @On
    long deposit(Deposit deposit) {
        balance += deposit.amount().cents();
        return balance;
    }
    // endregion deposit

    // region withdraw
    record Withdraw(Amount amount) {}

    @On
    long withdraw(Withdraw withdrawal) {
        if (withdrawal.amount().cents() > balance) {
            throw new RefusedException("Only " + balance + " cents are available");
        }
        balance -= withdrawal.amount().cents();
        return balance;
    }
    // endregion withdraw

    // region pay
    record Pay(WalletRef shop, Amount amount) {}

    @On
    long pay(Pay payment, WalletContext ctx) {
        long left = withdraw(new Withdraw(payment.amount()));
        ctx.deliverTo(payment.shop()).send(new Credit(payment.amount()));
        return left;
    }

    record Credit(Amount amount) {}

    @On
    void credit(Credit credit) {
        balance += credit.amount().cents();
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
