package dev.casty.benchmarks.remote;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.cluster.ClusterSystem;

/** A replicated running total. */
@Actor
@Durable
final class Ledger {
    record Add(long number) {}

    record Where() {}

    long sum;

    /** Returns the number that was added. */
    @On
    long add(Add message) {
        sum += message.number;
        return message.number;
    }

    /** Returns the ID of the node that runs this actor. */
    @On
    String where(Where message, LedgerContext ctx) {
        return ClusterSystem.of(ctx.system()).nodeId();
    }
}
