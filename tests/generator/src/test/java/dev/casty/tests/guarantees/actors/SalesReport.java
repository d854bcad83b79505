package dev.casty.tests.guarantees.actors;

import dev.casty.annotation.On;
import dev.casty.annotation.OnRebuild;
import dev.casty.annotation.Projection;
import dev.casty.stream.Logged;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Lists the sales of each account, in a map that stands for a table. */
@Projection(value = "shop.report", of = Account.class, partitions = 2)
record SalesReport(Map<String, List<Integer>> table) {
    @On
    void sold(Logged<Account.Sold> sold) {
        table.computeIfAbsent(sold.key(), _ -> new ArrayList<>())
                .add(sold.event().sale());
    }

    @OnRebuild
    void clear() {
        table.clear();
    }
}
