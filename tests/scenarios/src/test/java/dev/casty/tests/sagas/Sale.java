package dev.casty.tests.sagas;

import dev.casty.Result;
import dev.casty.annotation.Await;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Sensitive;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.saga.StepId;
import dev.casty.saga.StepRefusedException;
import java.time.Duration;
import java.util.List;

/** Moves 100 cents from the buyer to the seller and a broker. Its options turn further steps on. */
@Saga
@Keyed("sagas.sale")
abstract class Sale {
    enum Option {
        NUMBERED,
        DEADLINE,
        DOUBTED,
        DISPUTED,
        INSURED,
        BONUS,
        DECLINED,
        GATEWAY,
        APPROVED,
        BROKEN,
        SHIPPED,
        RECEIPT
    }

    record Place(List<Option> options) {}

    record Forget() {}

    record Review() {}

    record Approve(@Sensitive String by) {}

    List<Option> options = List.of();

    Sale(String id) {}

    static Place place(Option... options) {
        return new Place(List.of(options));
    }

    @Start
    void start(Place place, SaleContext ctx) {
        options = place.options();
        if (options.contains(Option.NUMBERED)) {
            ctx.call(TillRef.of(ctx, "register"), new Till.Change(1));
        }
    }

    @Step(undo = "refund", timeout = "10m")
    void debit(SaleContext ctx) {
        if (options.contains(Option.DEADLINE)) {
            ctx.call(TillRef.of(ctx, "buyer"), new Till.Change(-100), Duration.ofSeconds(30));
        } else {
            ctx.call(TillRef.of(ctx, "buyer"), new Till.Change(-100));
        }
    }

    @Step(when = "isInsured", optional = true, undo = "cancel")
    void insure(@Provided Market market, StepId id) {
        market.book(id);
    }

    @Step(when = "hasBonus", undo = "takeBack")
    @SuppressWarnings("CASTY-0775") // the delivery is the subject of the tests
    void bonus(@Provided Market market, StepId id, SaleContext ctx) {
        ctx.deliverTo(TillRef.of(ctx, "club")).send(new Till.Change(5));
        if (options.contains(Option.DECLINED)) {
            ctx.refuse(new IllegalStateException("declined"));
        } else {
            market.book(id);
        }
    }

    @Step(when = "usesGateway", undo = "uncharge")
    void charge(StepId id, SaleContext ctx) {
        ctx.call(GatewayRef.of(ctx), new Gateway.Charge(id, true));
    }

    @Await(when = "needsApproval", timeout = "1h")
    void approval(Approve approval, SaleContext ctx) {
        if (approval.by().equals("nobody")) {
            ctx.refuse(new IllegalArgumentException("unsigned"));
        } else if (approval.by().equals("an impostor")) {
            ctx.deliverTo(TillRef.of(ctx, "club")).send(new Till.Change(1));
            throw new StepRefusedException("forged");
        }
    }

    @Step(when = "isShipped", pointOfNoReturn = true)
    void ship(@Provided Market market, StepId id) {
        market.book(id);
    }

    @Step(pointOfNoReturn = true)
    void credit(SaleContext ctx) {
        ctx.call(TillRef.of(ctx, "seller"), new Till.Change(90));
        ctx.call(TillRef.of(ctx, "broker"), new Till.Change(10));
    }

    @Step(when = "hasReceipt")
    void receipt(@Provided Market market, StepId id) {
        market.book(id);
    }

    @On
    void review(Review request, SaleContext ctx) {
        ctx.call(TillRef.of(ctx, "reviewer"), new Till.Change(1));
    }

    @On
    void forget(Forget request, SaleContext ctx) {
        ctx.deleteState();
    }

    @OnResult(Gateway.class)
    void charged(Gateway.Charge charge, Result<Void> result) {}

    @OnResult(Till.class)
    void changed(Till.Change change, Result<Void> result) {
        if (change.cents() == -100 && options.contains(Option.DOUBTED)) {
            throw new StepRefusedException("it looks like fraud");
        } else if (change.cents() == 90 && options.contains(Option.DISPUTED)) {
            throw new StepRefusedException("the seller disputes it");
        }
    }

    void refund(SaleContext ctx) {
        ctx.call(TillRef.of(ctx, "buyer"), new Till.Change(100));
    }

    void cancel(@Provided Market market, StepId id) {
        market.cancel(id);
    }

    void takeBack(@Provided Market market, StepId id, SaleContext ctx) {
        ctx.deliverTo(TillRef.of(ctx, "club")).send(new Till.Change(-5));
        market.cancel(id);
    }

    void uncharge(StepId id, SaleContext ctx) {
        ctx.call(GatewayRef.of(ctx), new Gateway.Charge(id, false));
    }

    boolean usesGateway() {
        return options.contains(Option.GATEWAY);
    }

    boolean isInsured() {
        return options.contains(Option.INSURED);
    }

    boolean hasBonus() {
        return options.contains(Option.BONUS);
    }

    boolean needsApproval() {
        return options.contains(Option.APPROVED);
    }

    boolean isShipped() {
        if (options.contains(Option.BROKEN)) {
            throw new IllegalStateException("a bug in a condition");
        }
        return options.contains(Option.SHIPPED);
    }

    boolean hasReceipt() {
        return options.contains(Option.RECEIPT);
    }
}
