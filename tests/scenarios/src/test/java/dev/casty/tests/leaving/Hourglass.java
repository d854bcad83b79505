package dev.casty.tests.leaving;

import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.time.Duration;

/** Replies after a given delay in virtual time. */
@Actor
final class Hourglass {
    record Turn(Duration time) {}

    record Empty(ReplyTo<Boolean> waiting) {}

    @On
    void turn(Turn order, HourglassContext ctx, ReplyTo<Boolean> waiting) {
        ctx.schedule(order.time(), new Empty(waiting));
    }

    @On
    void empty(Empty event) {
        event.waiting().send(true);
    }
}
