package dev.casty.tests.strict;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.AskTimeoutException;
import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Stands in for an application thread. */
@Actor
final class Visitor {
    record Run(Runnable task) {}

    record Ignored() {}

    static CompletableFuture<?> run(ActorSystem system, Runnable task) {
        return system.actor(VisitorRef.spec()).askAsync(new Run(task), Duration.ofMinutes(5));
    }

    /** Blocks for some simulated time. */
    static void pause(ActorSystem system, Duration time) {
        var silent = system.actor(VisitorRef.spec());
        try {
            silent.ask(new Ignored(), time);
        } catch (AskTimeoutException expected) {
            silent.send(new Run(() -> {}));
        }
    }

    @On
    void run(Run order, VisitorContext ctx) {
        try {
            order.task().run();
        } catch (AskException e) {
            ctx.refuse(e);
        }
        ctx.stop();
    }

    @On
    void ignore(Ignored question, ReplyTo<Boolean> never) {}
}
