package dev.casty.tests.keys;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import java.time.Duration;

/** The child of a {@link Household}, which records when its reminder fires. */
@Actor
@Durable
final class Alarm {
    record Arm(Duration delay) {}

    record Ring() {}

    private final Starts log;
    int rings;

    Alarm(@Provided Starts log) {
        this.log = log;
    }

    @On
    void arm(Arm order, AlarmContext ctx) {
        ctx.remind("ring", order.delay(), new Ring());
    }

    @On
    void ring(Ring reminder) {
        rings++;
        log.add("ring");
    }
}
