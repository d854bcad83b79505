package dev.casty.tests.routing;

import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.time.Duration;

/** Replies after a second. */
@Actor
final class Pillow {
    record Sleep() {}

    record Wake(ReplyTo<Boolean> caller) {}

    @On
    void sleep(Sleep order, ReplyTo<Boolean> caller, PillowContext ctx) {
        ctx.schedule(Duration.ofSeconds(1), new Wake(caller));
    }

    @On
    void wake(Wake timer) {
        timer.caller().send(true);
    }
}
