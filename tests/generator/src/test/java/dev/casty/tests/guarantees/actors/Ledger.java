package dev.casty.tests.guarantees.actors;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.util.Map;
import java.util.TreeMap;

/** Sums up what each saga has booked. */
@Actor
@Durable
@Keyed(value = "shop.ledger", idle = "3s")
final class Ledger {
    /** The saga whose credit is refused. */
    static final int REFUSED = 0;

    record Book(int purchase, int amount) {}

    record Read(int purchase) {}

    private final transient boolean isSeller;

    Map<Integer, Integer> sums = new TreeMap<>();

    Ledger(String name) {
        isSeller = name.equals("seller");
    }

    @On
    int book(Book book, LedgerContext ctx) {
        if (isSeller && book.purchase() == REFUSED) {
            ctx.refuse(new IllegalStateException("sold out"));
            return 0;
        }
        return sums.merge(book.purchase(), book.amount(), Integer::sum);
    }

    @On
    int read(Read read) {
        return sums.getOrDefault(read.purchase(), 0);
    }
}
