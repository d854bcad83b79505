package dev.casty.dashboard;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;

/** An actor that sends a message outside of any handler. */
@Actor
final class Greeter {
    @OnStart
    void start(GreeterContext ctx) {
        ctx.system().actor("worker-0", WorkerRef.spec()).send(new Worker.Ping());
    }

    @On
    void ping(Worker.Ping ping) {}
}
