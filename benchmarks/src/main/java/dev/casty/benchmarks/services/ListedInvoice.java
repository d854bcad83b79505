package dev.casty.benchmarks.services;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Indexed;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.View;

/** An {@link Invoice} whose view has two indexes. Every change updates both. */
@Actor
@Durable
@Keyed("listed")
final class ListedInvoice {
    long total;
    long due;

    record Row(@Indexed long total, @Indexed long due) {}

    @View
    Row row() {
        return new Row(total, due);
    }

    ListedInvoice(long number) {}

    @On
    long add(Invoice.Add item) {
        total += item.cents();
        due = item.due();
        return item.cents();
    }
}
