package dev.casty.benchmarks.services;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

/** An actor without a view or a log. */
@Actor
@Durable
@Keyed("invoice")
final class Invoice {
    long total;
    long due;

    record Add(long cents, long due) {}

    Invoice(long number) {}

    @On
    long add(Invoice.Add item) {
        total += item.cents();
        due = item.due();
        return item.cents();
    }
}
