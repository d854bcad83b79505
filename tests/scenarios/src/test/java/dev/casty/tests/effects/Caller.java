package dev.casty.tests.effects;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.time.Duration;

/** Sets a reminder whose handler fails a configurable number of times. */
@Actor
@Durable
final class Caller {
    record Begin() {}

    record Call() {}

    record Look() {}

    /** Static, so that it is not rolled back with the actor's state. */
    static int failures;

    int calls;

    @On
    void begin(Begin order, CallerContext ctx) {
        ctx.remind("call", Duration.ofMinutes(1), new Call());
    }

    @On
    void call(Call order) {
        calls++;
        if (failures-- > 0) {
            throw new IllegalStateException("no line");
        }
    }

    @On
    int look(Look question) {
        return calls;
    }
}
