package dev.casty.tests.shared;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.cluster.ClusterSystem;
import java.util.ArrayList;
import java.util.List;

/** A durable list of booked amounts. */
@Actor
@Durable
final class Ledger {
    record Book(long amount) {}

    record All() {}

    record Where() {}

    record Token() {}

    record Close() {}

    List<Long> amounts = new ArrayList<>();

    @On
    int book(Book book) {
        amounts.add(book.amount());
        return amounts.size();
    }

    @On
    List<Long> all(All all) {
        return List.copyOf(amounts);
    }

    @On
    String where(Where where, LedgerContext ctx) {
        return ClusterSystem.of(ctx.system()).nodeId();
    }

    @On
    long token(Token token, LedgerContext ctx) {
        return ctx.fencingToken();
    }

    @On
    void close(Close close, LedgerContext ctx) {
        ctx.deleteState();
    }
}
