package dev.casty.tests.turns;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Provided;
import java.util.ArrayList;
import java.util.List;

/** Keeps a sum that it derives from its entries. */
@Actor(refusals = Declined.class)
@Durable
@Keyed("turn_ledger")
@Prefix("Ledger")
final class Ledger {
    record Book(long cents) {}

    record Hire() {}

    /** Changes only the transient sum. */
    record Reserve(long cents) {}

    /** Delivers a booking that fails while the world is broken. */
    record Import() {}

    record Imported() {}

    List<Long> entries = new ArrayList<>();
    transient long sum;
    private final World world;

    Ledger(String name, @Provided World world) {
        this.world = world;
    }

    @OnStart
    void start() {
        world.log.add("ledger starts");
        sum = entries.stream().mapToLong(Long::longValue).sum();
    }

    @On
    long book(Book order) {
        entries.add(order.cents());
        sum += order.cents();
        if (sum < 0) {
            throw new Declined("overdrawn");
        }
        return sum;
    }

    @On
    void reserve(Reserve order) {
        sum -= order.cents();
    }

    @On
    void hire(Hire order, LedgerContext ctx) {
        ctx.actor("auditor", ClerkRef.spec("auditor"));
    }

    @On
    void startImport(Import order, LedgerContext ctx) {
        ctx.deliverTo(ctx.self()).send(new Imported());
    }

    @On
    void imported(Imported delivery) {
        book(new Book(5));
        if (world.isBroken) {
            world.log.add("import fails");
            throw new IllegalStateException("the file is missing");
        }
    }
}
