package dev.casty.tests.leaving;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.time.Duration;

/** Charges customers, blocking for the duration of each payment. */
@Actor
final class Bank {
    record Charge(long number, Duration time, TillRef till) {}

    @On
    void charge(Charge order, BankContext ctx) {
        ctx.system().actor("hourglass", HourglassRef.spec()).ask(new Hourglass.Turn(order.time()), Duration.ofDays(1));
        order.till().send(new Till.Paid(order.number()));
    }
}
