package dev.casty.benchmarks.failover;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.cluster.ClusterSystem;
import java.util.ArrayList;
import java.util.List;

/** A durable actor that records its visitors in order. */
@Actor
@Durable
final class Turnstile {
    record Pass(long visitor) {}

    record All() {}

    record Where() {}

    List<Long> visitors = new ArrayList<>();

    /** Returns the visitor's position, starting at 1. */
    @On
    int pass(Pass pass) {
        visitors.add(pass.visitor());
        return visitors.size();
    }

    @On
    List<Long> all(All all) {
        return List.copyOf(visitors);
    }

    @On
    String where(Where where, TurnstileContext ctx) {
        return ClusterSystem.of(ctx.system()).nodeId();
    }
}
