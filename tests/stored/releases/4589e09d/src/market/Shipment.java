package market;

import dev.casty.Result;
import dev.casty.annotation.Await;
import dev.casty.annotation.End;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Provided;
import dev.casty.annotation.RequestRetention;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.saga.StepId;

/**
 * A saga with a harmless step, a call, external steps and waits. The data of {@code defaults-1} and {@code defaults-2}
 * was written without the elements {@code undo = "nothing"} and {@code pointOfNoReturn}, so the compiler judged {@code
 * quote} and {@code charge} by their bodies.
 */
@Saga(refusals = Declined.class)
@Keyed("shipment")
@RequestRetention(time = "62000d")
abstract class Shipment {
    /**
     * {@code fail:STEP} fails a step while the data is written, and {@code refuse:STEP} refuses it until the world is
     * repaired.
     */
    record Order(String script) {}

    record Confirm() {}

    record Sign() {}

    private final String name;
    String script = "";
    long price;

    Shipment(String name) {
        this.name = name;
    }

    @Start
    void order(Order order) {
        script = order.script();
    }

    @Step(undo = "nothing")
    void quote() {
        price = 30;
    }

    @Step(undo = "refund")
    void debit(ShipmentContext ctx) {
        ctx.call(WalletRef.of(ctx, name + "_buyer"), new WalletOp.Change(-price));
    }

    @Step(undo = "release")
    void reserve(@Provided World world, StepId id) {
        work(world, id, "reserve");
    }

    @Await
    void confirmation(Confirm confirmation) {}

    @Step(pointOfNoReturn = true)
    void charge(@Provided World world, StepId id) {
        work(world, id, "charge");
    }

    @Await
    void receipt(Sign signature) {}

    @Step
    void label(@Provided World world, StepId id) {
        work(world, id, "label");
    }

    @End
    long price() {
        return price;
    }

    void nothing() {}

    void refund(ShipmentContext ctx) {
        ctx.call(WalletRef.of(ctx, name + "_buyer"), new WalletOp.Change(price));
    }

    void release(@Provided World world, StepId id) {
        work(world, id, "release");
    }

    @OnResult(Wallet.class)
    void changed(WalletOp.Change call, Result<Long> balance) {}

    private void work(World world, StepId id, String step) {
        if (script.contains("fail:" + step)) {
            world.fail("step-" + name, id.toString());
        } else if (script.contains("refuse:" + step) && !world.isRepaired) {
            throw new Declined("no " + step);
        }
        world.addStep(name, step);
    }
}
