package dev.casty.tests.deliveries;

import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.time.Duration;

/** Replies to each call after a delay. */
@Actor
final class Phone {
    record Ring() {}

    record PickUp(ReplyTo<Courier.Answer> caller) {}

    private final Duration delay;

    Phone(Duration delay) {
        this.delay = delay;
    }

    @On
    void ring(Ring ring, ReplyTo<Courier.Answer> caller, PhoneContext ctx) {
        ctx.schedule(delay, new PickUp(caller));
    }

    @On
    void pickUp(PickUp late) {
        late.caller().send(new Courier.Answer());
    }
}
