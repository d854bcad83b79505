package casty.samples.readme;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

// region wallet
@Actor(methods = true, refusals = Declined.class)
@Durable
@Keyed("wallet")
final class Wallet {
    long balance;

    Wallet(String owner) {}

    @On
    void pay(String to, long cents, WalletContext ctx) {
        if (cents <= 0 || cents > balance) {
            throw new Declined("can't pay " + cents + " with a balance of " + balance);
        }
        balance -= cents;
        ctx.deliverTo(WalletRef.of(ctx, to)).credit(cents);
    }

    @On
    void credit(long cents) {
        if (cents <= 0) {
            throw new Declined("can't credit " + cents);
        }
        balance = Math.addExact(balance, cents);
    }
}
// endregion wallet
