package dev.casty.tests.modes;

import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A keyed actor that records the number of each payment that it makes or receives, in order. */
@Actor
@Durable
@Keyed("purse")
final class Purse {
    /** Pays by delivery. The ref is part of the message's hash if it is sent with {@code once}. */
    record Pay(PurseRef to, int number) {}

    record PayLater(PurseRef to, int number, Duration delay) {}

    record PayByCall(PurseRef to, int number) {}

    record PayAndClose(PurseRef to, int number) {}

    record PayShop(ShopRef to, int number) {}

    record Credit(int number) {}

    record Read() {}

    record Statement(List<Integer> sent, List<Integer> received, List<Integer> confirmed) {}

    List<Integer> sent = new ArrayList<>();
    List<Integer> received = new ArrayList<>();
    List<Integer> confirmed = new ArrayList<>();

    Purse(String owner) {}

    @On
    int pay(Pay order, PurseContext ctx) {
        sent.add(order.number());
        ctx.deliverTo(order.to()).send(new Credit(order.number()));
        return sent.size();
    }

    @On
    void payLater(PayLater order, PurseContext ctx) {
        ctx.remind("pay-" + order.number(), order.delay(), new Pay(order.to(), order.number()));
    }

    @On
    void payByCall(PayByCall order, PurseContext ctx) {
        sent.add(order.number());
        ctx.call(order.to(), new Credit(order.number()));
    }

    @OnResult(Purse.class)
    void paid(Credit credit, Result<Integer> result) {
        confirmed.add(result instanceof Result.Done<Integer>(var number) ? number : -1);
    }

    @On
    void payAndClose(PayAndClose order, PurseContext ctx) {
        ctx.deliverTo(order.to()).send(new Credit(order.number()));
        ctx.deleteState();
    }

    @On
    void payShop(PayShop order, PurseContext ctx) {
        ctx.deliverTo(order.to()).send(new Credit(order.number()));
    }

    @On
    int credit(Credit credit) {
        received.add(credit.number());
        return credit.number();
    }

    @On
    Statement read(Read query) {
        return new Statement(List.copyOf(sent), List.copyOf(received), List.copyOf(confirmed));
    }
}
