package dev.casty.tests.transactions.contention;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.EventLog;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

/** Logs its tickets, so that a query can count them. */
@Actor
@Durable
@Keyed("tx_booth")
@Emits(Booth.Issued.class)
@EventLog
final class Booth {
    record Issue() {}

    record Issued() {}

    Booth(int number) {}

    @On
    void issue(Issue issue, BoothContext ctx) {
        ctx.emit(new Issued());
    }
}
