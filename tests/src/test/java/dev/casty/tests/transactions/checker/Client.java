package dev.casty.tests.transactions.checker;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.util.function.Consumer;

/** Gives blocking code a thread on a node, which dies with that node. */
@Actor
final class Client {
    record Run(Consumer<ActorSystem> work) {}

    @On
    void run(Run run, ClientContext ctx) {
        run.work().accept(ctx.system());
        ctx.stop();
    }
}
