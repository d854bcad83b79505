package bank;

import dev.casty.Result;
import dev.casty.annotation.*;
import dev.casty.saga.StepId;
import java.util.List;

/**
 * A saga whose first step takes 10 cents each from the wallets NAME_first and NAME_second, with {@code once} asks.
 * NAME_seller gets both.
 */
@Saga(refusals = Declined.class)
@Keyed("sale")
@RequestRetention(time = "62000d")
public abstract class Sale {
    public enum Script {
        /** The step failed between its asks while the data was written. */
        INTERRUPTED,
        /** The same, and afterwards it fails before them. Only the stored asks then tell what it has done. */
        FAILING,
        /** The step is refused between its asks. */
        REFUSED,
        /** The start calls the wallet NAME_down to book a deposit. */
        DEPOSIT
    }

    public record Buy(Script script, long deposit, Order order) {}

    private final String name;
    Buy purchase;

    Sale(String name) {
        this.name = name;
    }

    @Start
    void buy(Buy start, SaleContext ctx) {
        purchase = start;
        if (start.script() == Script.DEPOSIT) {
            ctx.call(WalletRef.of(ctx, name + "_down"), new Wallet.Book(-start.deposit()));
        }
    }

    @Step(undo = "refund")
    @Retry(maxBackoff = "5s")
    void pay(SaleContext ctx, StepId id, @Provided World world) {
        world.facts.put("same-step-" + name, id.toString());
        if (purchase.script() == Script.FAILING) {
            throw new IllegalStateException("not yet");
        }
        WalletRef.of(ctx, name + "_first").once(id.toString()).ask(new Wallet.Book(-10));
        if (purchase.script() == Script.REFUSED) {
            throw new Declined("sold out");
        } else if (purchase.script() != Script.DEPOSIT) {
            world.facts.put("between-" + name, "");
        }
        WalletRef.of(ctx, name + "_second").once(id.toString()).ask(new Wallet.Book(-10));
    }

    @Step(pointOfNoReturn = true)
    void credit(SaleContext ctx) {
        ctx.call(WalletRef.of(ctx, name + "_seller"), new Wallet.Book(20));
    }

    void refund(SaleContext ctx, StepId id) {
        for (var payer : List.of("_first", "_second")) {
            WalletRef.of(ctx, name + payer).once(id.forUndo().toString()).ask(new Wallet.Book(10));
        }
    }

    @OnResult(Wallet.class)
    void booked(Wallet.Book call, Result<Void> result) {}

    @End
    Order order() {
        return purchase.order();
    }
}
