package bank;

import dev.casty.annotation.*;
import dev.casty.saga.StepId;

/** A saga whose step is a transaction. The writing process was killed before or after that, if the key says so. */
@Saga(refusals = Declined.class)
@Keyed("purchase")
@RequestRetention(time = "62000d")
public abstract class Purchase {
    public record Buy() {}

    public record Receive() {}

    private final String name;

    Purchase(String name) {
        this.name = name;
    }

    @Start
    void buy(Buy order) {}

    @Step(undo = "refund")
    void pay(PurchaseContext ctx, StepId id, @Provided World world) {
        new Bank(ctx.system()).move(id.toString(), name + "_buyer", name + "_seller", 30);
    }

    @Await
    void receipt(Receive receipt) {}

    void refund(PurchaseContext ctx, StepId id) {
        new Bank(ctx.system()).move(id.forUndo().toString(), name + "_seller", name + "_buyer", 30);
    }
}
