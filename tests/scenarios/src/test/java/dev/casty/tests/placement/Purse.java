package dev.casty.tests.placement;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.cluster.ClusterSystem;

@Actor(methods = true)
@Durable
@Keyed("placed-purse")
final class Purse {
    int coins;

    Purse(int number) {}

    @On
    int add() {
        return ++coins;
    }

    @On
    String host(PurseContext ctx) {
        return ClusterSystem.of(ctx.system()).nodeId();
    }
}
