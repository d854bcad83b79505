package dev.casty.tests.budget;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStop;

/** Uses its idle time as a deadline: it releases its seats when it is passivated. */
@Actor
@Durable
@Keyed(value = "budget.basket", idle = "5m")
final class Basket {
    record Hold(int seats) {}

    int seats;

    Basket(int number) {}

    @On
    int hold(Hold order) {
        seats += order.seats();
        return seats;
    }

    @OnStop
    void release() {
        seats = 0;
    }
}
