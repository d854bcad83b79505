package dev.casty.benchmarks.handover;

import dev.casty.Result;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Sleep;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import java.time.Duration;

/** Debits one purse, and credits another after an optional delay. */
@Saga
@Keyed("remittance")
abstract class Remittance {
    record Order(int payer, int payee, Duration delay) {}

    Order order = new Order(0, 0, Duration.ZERO);

    Remittance(String id) {}

    @Start
    void start(Order placed) {
        order = placed;
    }

    @Step(undo = "refund")
    void debit(RemittanceContext ctx) {
        ctx.call(PurseRef.of(ctx, order.payer()), new Purse.Book(-1));
    }

    @Sleep(when = "isDelayed")
    Duration clearing() {
        return order.delay();
    }

    @Step
    void credit(RemittanceContext ctx) {
        ctx.call(PurseRef.of(ctx, order.payee()), new Purse.Book(1));
    }

    boolean isDelayed() {
        return order.delay().isPositive();
    }

    void refund(RemittanceContext ctx) {
        ctx.call(PurseRef.of(ctx, order.payer()), new Purse.Book(1));
    }

    @OnResult(Purse.class)
    void booked(Purse.Book booking, Result<Void> result) {}
}
