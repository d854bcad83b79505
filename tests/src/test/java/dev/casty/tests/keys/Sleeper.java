package dev.casty.tests.keys;

import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.time.Duration;

/** A keyed actor with an empty key, which replies after three seconds. */
@Actor
@Keyed("sleeper")
final class Sleeper {
    record Sleep() {}

    record Wake(ReplyTo<Integer> caller) {}

    @On
    void sleep(Sleep order, ReplyTo<Integer> caller, SleeperContext ctx) {
        ctx.schedule(Duration.ofSeconds(3), new Wake(caller));
    }

    @On
    void wake(Wake timer) {
        timer.caller().send(3);
    }
}
