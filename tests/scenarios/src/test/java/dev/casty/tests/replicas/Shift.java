package dev.casty.tests.replicas;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;

/** Stops on request, and counts the stops of the actors that it watches. */
@Actor
@Durable
final class Shift {
    record Quit() {}

    record Follow(ShiftRef other) {}

    record Ended() {}

    record CountEnded() {}

    int ended;

    @On
    void quit(Quit order, ShiftContext ctx) {
        ctx.stop();
    }

    @On
    void follow(Follow order, ShiftContext ctx) {
        ctx.watch(order.other(), new Ended());
    }

    @On
    void ended(Ended notice) {
        ended++;
    }

    @On
    int count(CountEnded question) {
        return ended;
    }
}
