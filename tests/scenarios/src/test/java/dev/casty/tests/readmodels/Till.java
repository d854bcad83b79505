package dev.casty.tests.readmodels;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.EventLog;
import dev.casty.annotation.Indexed;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.View;

/** Logs each sale with a serial number, and the serial of each till counts without gaps. */
@Actor
@Durable
@Keyed("rm.till")
@Emits(Till.Event.class)
@EventLog
final class Till {
    sealed interface Event {}

    record Sold(long serial) implements Event {}

    record Closed() implements Event {}

    record Sell(int times) {}

    record SellAndFail() {}

    record Close() {}

    record Count() {}

    record Row(@Indexed long sales) {}

    long sales;

    Till(int number) {}

    @View
    Row row() {
        return new Row(sales);
    }

    @On
    long sell(Sell sell, TillContext ctx) {
        for (int i = 0; i < sell.times(); i++) {
            ctx.emit(new Sold(++sales));
        }
        return sales;
    }

    @On
    void fail(SellAndFail fail, TillContext ctx) {
        ctx.emit(new Sold(++sales));
        throw new IllegalStateException("the drawer is stuck");
    }

    @On
    void close(Close close, TillContext ctx) {
        ctx.emit(new Closed());
        ctx.deleteState();
    }

    @On
    long count(Count count) {
        return sales;
    }
}
