package dev.casty.tests.guarantees.actors;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.EventLog;
import dev.casty.annotation.Indexed;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Sensitive;
import dev.casty.annotation.View;
import dev.casty.tests.guarantees.execution.Shop;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Keeps its sales in its state, in a view and in the event log, which must always agree. */
@Actor
@Durable
@Keyed(value = "shop.account", idle = "3s")
@Emits(Account.Sold.class)
@EventLog
final class Account {
    record Sell(int sale, String buyer) {}

    record Forget() {}

    record Read() {}

    record Sold(int sale, @Sensitive @Nullable String buyer) {}

    record Row(@Indexed int sales) {}

    List<Integer> sales = new ArrayList<>();
    String lastBuyer = "";

    /** The number of sales before the latest erasure. */
    int erased;

    Account(int number) {}

    @View
    Row row() {
        return new Row(sales.size());
    }

    @On
    String sell(Sell sell, AccountContext ctx) {
        sales.add(sell.sale());
        lastBuyer = sell.buyer();
        ctx.emit(new Sold(sell.sale(), sell.buyer()));
        return sell.buyer();
    }

    @On
    int forget(Forget forget, AccountContext ctx) {
        lastBuyer = "";
        erased = sales.size();
        ctx.erase();
        return erased;
    }

    @On
    Shop.Sales read(Read read) {
        return new Shop.Sales(List.copyOf(sales), erased);
    }
}
