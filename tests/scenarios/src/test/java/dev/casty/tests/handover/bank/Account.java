package dev.casty.tests.handover.bank;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.View;
import java.util.ArrayList;
import java.util.List;

/** Lists every booking without deduplicating, so that a doubled payment is visible. */
@Actor(refusals = OverLimit.class)
@Durable
@Keyed("handover_account")
final class Account {
    record Book(String id, int cents) {}

    record Offer(String id, int cents) {}

    record Pay(Request request) {}

    record CountEntries() {}

    record GetStatement() {}

    record Row(String owner, int entries) {}

    final String owner;
    List<String> entries = new ArrayList<>();

    Account(String owner) {
        this.owner = owner;
    }

    @On
    void book(Book booking) {
        entries.add(booking.id() + "=" + booking.cents());
    }

    @On
    int offer(Offer offer) {
        if (offer.cents() > Request.LIMIT) {
            throw new OverLimit(offer.id());
        }
        book(new Book(offer.id(), offer.cents()));
        return entries.size();
    }

    @On
    void pay(Pay payment, AccountContext ctx) {
        var request = payment.request();
        book(new Book(request.id(), -request.amount()));
        if (request.operation() == Operation.ESCROW) {
            ctx.deliverTo(EscrowRef.of(ctx, request.id())).send(request);
        } else {
            ctx.deliverTo(AccountRef.of(ctx, request.target())).send(new Book(request.id(), request.amount()));
        }
    }

    @On
    int count(CountEntries query) {
        return entries.size();
    }

    @On
    String statement(GetStatement query) {
        return String.join(",", entries);
    }

    @View
    Row row() {
        return new Row(owner, entries.size());
    }
}
