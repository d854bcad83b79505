package dev.casty.benchmarks.services;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.EventLog;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

/** An {@link Invoice} that logs an event for every change. */
@Actor
@Durable
@Keyed("logged")
@Emits(LoggedInvoice.Added.class)
@EventLog
final class LoggedInvoice {
    long total;
    long due;

    record Added(long cents, long due) {}

    LoggedInvoice(long number) {}

    @On
    long add(Invoice.Add item, LoggedInvoiceContext ctx) {
        total += item.cents();
        due = item.due();
        ctx.emit(new Added(item.cents(), item.due()));
        return item.cents();
    }
}
