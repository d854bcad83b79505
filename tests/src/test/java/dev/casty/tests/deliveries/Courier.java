package dev.casty.tests.deliveries;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.time.Duration;

/** Sends batches of deliveries on request, and counts those it receives. */
@Actor
@Durable
final class Courier {
    /** Delivers {@code count} parcels. */
    record Ship(CourierRef to, int count, int returns) {}

    /** A parcel that is sent back another {@code returns} times. */
    record Parcel(CourierRef from, int returns) {}

    /** Delivers {@code count} calls to the phone. */
    record Call(PhoneRef phone, int count) {}

    /** Repeats an order with a reminder. */
    record Repeat(Call order, Duration interval) {}

    record Answer() {}

    record Look() {}

    record Counts(int parcels, int calls, int answers) {}

    int parcels;
    int calls;
    int answers;

    @On
    void ship(Ship order, CourierContext ctx) {
        for (int each = 0; each < order.count(); each++) {
            ctx.deliverTo(order.to()).send(new Parcel(ctx.self(), order.returns()));
        }
    }

    @On
    void take(Parcel parcel, CourierContext ctx) {
        parcels++;
        if (parcel.returns() > 0) {
            ship(new Ship(parcel.from(), 1, parcel.returns() - 1), ctx);
        }
    }

    @On
    void call(Call order, CourierContext ctx) {
        calls += order.count();
        for (int each = 0; each < order.count(); each++) {
            ctx.deliverTo(order.phone()).send(new Phone.Ring());
        }
    }

    @On
    void repeat(Repeat plan, CourierContext ctx) {
        ctx.remindEvery("calls", plan.interval(), plan.order());
    }

    @On
    void answer(Answer answer) {
        answers++;
    }

    @On
    Counts look(Look question) {
        return new Counts(parcels, calls, answers);
    }
}
