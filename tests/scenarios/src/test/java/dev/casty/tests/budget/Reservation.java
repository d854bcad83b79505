package dev.casty.tests.budget;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import java.time.Duration;

/** Sets its deadline in the start hook, without checking whether it has one. */
@Actor
@Durable
@Keyed("budget.reservation")
final class Reservation {
    static final Duration TIME = Duration.ofMinutes(1);

    record Place() {}

    record Confirm() {}

    record Expire() {}

    record HasExpired() {}

    boolean hasExpired;

    Reservation(int number) {}

    @OnStart
    void start(ReservationContext ctx) {
        if (!hasExpired) {
            ctx.cancelReminder("expire");
            ctx.remind("expire", ctx.clock().instant().plus(TIME), new Expire());
        }
    }

    @On
    void place(Place order, ReservationContext ctx) {
        ctx.deliverTo(MailerRef.of(ctx, 0)).send(new Mailer.Bill());
    }

    /** Replaces the deadline by an earlier message. */
    @On
    void confirm(Confirm order, ReservationContext ctx) {
        ctx.remind("expire", TIME.dividedBy(2), new Place());
    }

    @On
    void expire(Expire reminder) {
        hasExpired = true;
    }

    @On
    boolean hasExpired(HasExpired query) {
        return hasExpired;
    }
}
