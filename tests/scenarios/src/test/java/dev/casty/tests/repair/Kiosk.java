package dev.casty.tests.repair;

import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Provided;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A sender that is spawned, so that it can be a child or have any scope. */
@Actor
@Durable
final class Kiosk {
    record Book(int cents) {}

    record Insist(int cents) {}

    record Call(int times) {}

    record Remind(String name) {}

    record Ring(String name) {}

    record Close() {}

    record Notes() {}

    private final World world;
    List<String> notes = new ArrayList<>();

    Kiosk(@Provided World world) {
        this.world = world;
    }

    @On
    void book(Book order, KioskContext ctx) {
        ctx.deliverTo(TillRef.of(ctx)).send(new Till.Book(order.cents()));
    }

    @On
    void insist(Insist order, KioskContext ctx) {
        ctx.deliverTo(TillRef.of(ctx)).send(new Till.Insist(order.cents()));
    }

    @On
    void call(Call order, KioskContext ctx) {
        for (int each = 1; each <= order.times(); each++) {
            ctx.call(TillRef.of(ctx), new Till.Insist(-each), Duration.ofDays(1));
        }
    }

    /** Results stay in the state while the world is broken. */
    @OnResult(Till.class)
    void called(Till.Insist call, Result<Void> result) {
        world.check(call.cents());
        notes.add(result.getClass().getSimpleName());
    }

    @On
    void remind(Remind order, KioskContext ctx) {
        ctx.remind(order.name(), Duration.ofDays(1), new Ring(order.name()));
    }

    @On
    void ring(Ring reminder) {
        notes.add(reminder.name());
    }

    @On
    void close(Close order, KioskContext ctx) {
        ctx.stop();
    }

    @On
    List<String> notes(Notes query) {
        return List.copyOf(notes);
    }
}
