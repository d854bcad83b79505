package m;

import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import java.time.Duration;

/** Has no operations, and uses those of another actor. */
@Actor
@Durable
final class Payer {
    record Pay(WalletRef wallet) {}

    @On(Pay.class)
    void pay(Pay pay, PayerContext ctx) {
        ctx.call(pay.wallet(), new WalletOp.Deposit(1, "card"), Duration.ofSeconds(1));
        ctx.deliverTo(pay.wallet()).send().deposit(1, "card");
    }

    @OnResult(Wallet.class)
    void deposited(WalletOp.Deposit call, Result<Long> result) {}
}
