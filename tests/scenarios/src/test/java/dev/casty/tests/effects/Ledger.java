package dev.casty.tests.effects;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Counts the entries of {@linkplain Clerk clerks}, and records any that are duplicated, out of order or missing. */
@Actor
@Durable
final class Ledger {
    record Entry(String clerk, int number, ClerkRef from) {}

    record Look() {}

    record Books(Map<String, Integer> entries, List<String> mistakes) {}

    Map<String, Integer> entries = new HashMap<>();
    List<String> mistakes = new ArrayList<>();
    int starts;

    @OnStart
    void start() {
        starts++;
    }

    @On
    void entry(Entry entry, LedgerContext ctx) {
        int number = entries.merge(entry.clerk(), 1, Integer::sum);
        if (entry.number() != number) {
            mistakes.add(entry.clerk() + " " + entry.number() + " came, and not " + number);
        }
        ctx.deliverTo(entry.from()).send(new Clerk.Booked(entry.number()));
    }

    @On
    Books look(Look question) {
        return new Books(Map.copyOf(entries), List.copyOf(mistakes));
    }
}
