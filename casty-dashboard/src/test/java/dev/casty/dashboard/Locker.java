package dev.casty.dashboard;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Sensitive;

/** An actor with operations, whose delivery to another locker keeps failing. */
@Actor(methods = true)
@Durable
final class Locker {
    int forwarded;

    @On
    void forward(LockerRef next, @Sensitive String code, LockerContext ctx) {
        forwarded++;
        ctx.deliverTo(next).open(code);
    }

    @On
    void open(@Sensitive String code) {
        throw new IllegalStateException("the door is jammed");
    }
}
