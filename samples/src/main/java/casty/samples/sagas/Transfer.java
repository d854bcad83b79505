package casty.samples.sagas;

import dev.casty.Result;
import dev.casty.annotation.Await;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.saga.StepRefusedException;

@Saga
@Keyed("transfer")
abstract class Transfer {
    record Order(String from, String to, long euros) {}

    record Approve(String by) {}

    Order order = new Order("", "", 0);

    Transfer(String id) {}

    @Start
    void place(Order placed) {
        if (placed.euros() <= 0) {
            throw new StepRefusedException("the amount must be positive, but was " + placed.euros());
        }
        order = placed;
    }

    // region steps
    @Step(undo = "refund")
    void debit(TransferContext ctx) {
        ctx.call(AccountRef.of(ctx, order.from()), new Account.Change(-order.euros()));
    }

    @Await(when = "isLarge", timeout = "8h")
    void approval(Approve approval) {}

    @Step(pointOfNoReturn = true)
    void credit(TransferContext ctx) {
        ctx.call(AccountRef.of(ctx, order.to()), new Account.Change(order.euros()));
    }

    void refund(TransferContext ctx) {
        ctx.call(AccountRef.of(ctx, order.from()), new Account.Change(order.euros()));
    }

    boolean isLarge() {
        return order.euros() >= 500;
    }

    @OnResult(Account.class)
    void changed(Account.Change call, Result<Long> balance) {}
    // endregion steps
}
