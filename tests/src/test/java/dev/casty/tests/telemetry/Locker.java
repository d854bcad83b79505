package dev.casty.tests.telemetry;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Sensitive;
import java.time.Duration;
import java.util.List;

/** An actor with operations, most of which leave something for an operator to see. */
@Actor(methods = true)
@Durable
final class Locker {
    int parcels;

    @On
    int put(@Sensitive String code, LockerContext ctx) {
        ctx.remind("expiry", Duration.ofDays(7), new LockerOp.Expire(code));
        ctx.schedule(Duration.ofDays(1), new LockerOp.Expire(code));
        return ++parcels;
    }

    @On
    void expire(@Sensitive String code) {
        parcels--;
    }

    @On
    void jam(@Sensitive String code) {
        throw new IllegalStateException("the door is jammed");
    }

    @On
    void forward(LockerRef next, @Sensitive String code, LockerContext ctx) {
        ctx.deliverTo(next).jam(code);
    }

    @On
    int countThrough(List<LockerRef> route) {
        return route.isEmpty()
                ? parcels
                : route.getFirst().countThrough(route.stream().skip(1).toList());
    }

    @On
    int count() {
        return parcels;
    }
}
