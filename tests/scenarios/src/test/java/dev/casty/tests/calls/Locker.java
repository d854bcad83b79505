package dev.casty.tests.calls;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.RequestRetention;
import dev.casty.annotation.Retry;
import java.util.Objects;

/** A keyed receiver that refuses requests until it is rented. */
@Actor
@Durable
@Keyed(value = "locker", idle = "2s")
@RequestRetention(time = "1m")
final class Locker {
    enum Refusal {
        REFUSE,
        ABORT,
        KEEP_FAILING,
        REFUSE_AND_COUNT
    }

    record Rent() {}

    /** Answered with the request's id. */
    record Open(Refusal unlessRented) {}

    boolean isRented;
    int refusals;

    Locker(String number) {
        Objects.requireNonNull(number, "number");
    }

    @On
    void rent(Rent order) {
        isRented = true;
    }

    @On
    @Retry(abortOn = IllegalArgumentException.class)
    String open(Open order, LockerContext ctx) {
        if (!isRented) {
            switch (order.unlessRented()) {
                case ABORT -> throw new IllegalArgumentException("not rented");
                case KEEP_FAILING -> throw new IllegalStateException("jammed");
                case REFUSE_AND_COUNT -> refusals++;
                case REFUSE -> {}
            }
            ctx.refuse(new IllegalStateException("not rented"));
        }
        return ctx.requestId().orElse("no id");
    }
}
