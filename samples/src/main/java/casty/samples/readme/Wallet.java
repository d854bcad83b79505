package casty.samples.readme;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

// region wallet
@Actor(Wallet.Message.class)
@Durable
@Keyed("wallet")
final class Wallet {
    sealed interface Message {}

    record Pay(String to, long cents) implements Message {}

    record Credit(long cents) implements Message {}

    long balance;

    Wallet(String owner) {}

    @On
    void pay(Pay payment, WalletContext ctx) {
        if (payment.cents() <= 0 || payment.cents() > balance) {
            ctx.refuse(new IllegalArgumentException("can't pay " + payment.cents() + " with a balance of " + balance));
            return;
        }
        balance -= payment.cents();
        ctx.deliverTo(WalletRef.of(ctx, payment.to())).send(new Credit(payment.cents()));
    }

    @On
    void credit(Credit credit, WalletContext ctx) {
        if (credit.cents() <= 0) {
            ctx.refuse(new IllegalArgumentException("can't credit " + credit.cents()));
            return;
        }
        balance = Math.addExact(balance, credit.cents());
    }
}
// endregion wallet
