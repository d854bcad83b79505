package dev.casty.tests.transactions.checker;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

/** Gives blocking code a thread on a node, which dies with that node. */
@Actor
final class Client {
    record Run(Runnable work) {}

    @On
    void run(Run run, ClientContext ctx) {
        run.work().run();
        ctx.stop();
    }
}
