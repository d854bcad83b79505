package dev.casty.tests.shared;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.cluster.ClusterSystem;

/** A wallet that transfers money by reliable delivery. */
@Actor
@Durable
final class Purse {
    static final long OPENING_BALANCE = 1_000;

    record Transfer(PurseRef to, long amount) {}

    record Credit(long amount) {}

    record Balance() {}

    record Token() {}

    record Where() {}

    long balance = OPENING_BALANCE;

    @On
    void transfer(Transfer transfer, PurseContext ctx) {
        balance -= transfer.amount();
        ctx.deliverTo(transfer.to()).send(new Credit(transfer.amount()));
    }

    @On
    void credit(Credit credit) {
        balance += credit.amount();
    }

    @On
    long balance(Balance question) {
        return balance;
    }

    @On
    long token(Token question, PurseContext ctx) {
        return ctx.fencingToken();
    }

    @On
    String where(Where question, PurseContext ctx) {
        return ClusterSystem.of(ctx.system()).nodeId();
    }
}
