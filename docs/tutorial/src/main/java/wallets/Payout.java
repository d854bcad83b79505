package wallets;

import dev.casty.Result;
import dev.casty.annotation.End;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.saga.StepId;

@Saga(refusals = RefusedException.class)
@Keyed("payout")
abstract class Payout {
    record Order(String account, Amount amount) {}

    final String owner;
    Order order;
    String receipt = "";

    Payout(String owner, String id) {
        this.owner = owner;
    }

    @Start
    void place(Order placed) {
        order = placed;
    }

    @Step(undo = "refund")
    void withdraw(PayoutContext ctx) {
        ctx.call(WalletRef.of(ctx, owner), new WalletOp.Withdraw(order.amount()));
    }

    @Step(pointOfNoReturn = true, trustRefusal = true)
    void transfer(@Provided Bank bank, StepId id) {
        receipt = bank.transfer(id.toString(), order.account(), order.amount());
    }

    @End
    String receipt() {
        return receipt;
    }

    void refund(PayoutContext ctx) {
        ctx.call(WalletRef.of(ctx, owner), new WalletOp.Deposit(order.amount()));
    }

    @OnResult(Wallet.class)
    void withdrawn(WalletOp.Withdraw call, Result<Long> result) {}

    @OnResult(Wallet.class)
    void refunded(WalletOp.Deposit call, Result<Long> result) {}
}
