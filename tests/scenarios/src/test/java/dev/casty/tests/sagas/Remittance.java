package dev.casty.tests.sagas;

import dev.casty.Result;
import dev.casty.annotation.Await;
import dev.casty.annotation.End;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Sleep;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import java.time.Duration;
import java.util.List;

/** Moves money from one purse to several others, after an approval. */
@Saga
@Keyed("sagas.remittance")
abstract class Remittance {
    record Order(String from, List<String> to, long cents) {}

    record Approve(String by) {}

    Order order = new Order("", List.of(), 0);
    int replies;

    Remittance(String id) {}

    @Start
    void order(Order placed) {
        order = placed;
    }

    @Step(undo = "refund")
    void debit(RemittanceContext ctx) {
        ctx.call(PurseRef.of(ctx, order.from()), new Purse.Change(-total()));
    }

    @Sleep(when = "isLarge")
    Duration coolOff() {
        return Duration.ofHours(1);
    }

    @Await(timeout = "8h")
    void approved(Approve approval, RemittanceContext ctx) {
        if (approval.by().equals(order.from())) {
            ctx.refuse(new IllegalArgumentException("a payer may not approve their own transfer"));
        }
    }

    @Step
    void credit(RemittanceContext ctx) {
        order.to().forEach(each -> ctx.call(PurseRef.of(ctx, each), new Purse.Change(order.cents())));
    }

    @End
    int replies() {
        return replies;
    }

    @OnResult(Purse.class)
    void changed(Purse.Change change, Result<Long> result) {
        replies++;
    }

    void refund(RemittanceContext ctx) {
        ctx.call(PurseRef.of(ctx, order.from()), new Purse.Change(total()));
    }

    boolean isLarge() {
        return total() >= 500;
    }

    private long total() {
        return order.cents() * order.to().size();
    }
}
