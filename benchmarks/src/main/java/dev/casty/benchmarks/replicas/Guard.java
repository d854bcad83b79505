package dev.casty.benchmarks.replicas;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.cluster.ClusterSystem;

/** A replicated counter, so that each reply corresponds to a change committed by a quorum. */
@Actor
@Durable
final class Guard {
    record Pass() {}

    record Count() {}

    long passed;

    /** Increments the counter and returns the ID of the node that runs this actor. */
    @On
    String pass(Pass message, GuardContext ctx) {
        passed++;
        return ClusterSystem.of(ctx.system()).nodeId();
    }

    @On
    long count(Count message) {
        return passed;
    }
}
