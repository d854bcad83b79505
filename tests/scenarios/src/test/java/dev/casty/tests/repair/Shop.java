package dev.casty.tests.repair;

import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Sensitive;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A sender with every kind of effect. */
@Actor
@Durable
@Keyed(value = "outlet", idle = "2s")
@Emits(value = Shop.Event.class, to = Export.class)
final class Shop {
    sealed interface Event {}

    record Sold(int cents) implements Event {}

    enum Step {
        BOOK,
        INSIST,
        CALL,
        EMIT,
        REMIND,
        REPEAT,
        STASH,
        DELETE
    }

    record Run(Step step, int amount) {}

    record Ring(int minutes) {}

    record Park() {}

    record Notes() {}

    final int number;
    private final World world;
    List<String> notes = new ArrayList<>();
    int runs;

    @Sensitive
    String password = "hunter2";

    Shop(int number, @Provided World world) {
        this.number = number;
        this.world = world;
    }

    @OnStart
    void start() {
        world.shopStarts.incrementAndGet();
    }

    @On
    int run(Run order, ShopContext ctx) {
        int amount = order.amount();
        var delay = Duration.ofMinutes(amount);
        switch (order.step()) {
            case BOOK -> ctx.deliverTo(TillRef.of(ctx)).send(new Till.Book(amount));
            case INSIST -> ctx.deliverTo(TillRef.of(ctx)).send(new Till.Insist(amount));
            case CALL -> ctx.call(TillRef.of(ctx), new Till.Insist(amount), Duration.ofDays(1));
            case EMIT -> ctx.emit(new Sold(amount));
            case REMIND -> ctx.remind("ring @ " + amount, delay, new Ring(amount));
            case REPEAT -> ctx.remindEvery("tick", delay, new Ring(amount));
            case STASH -> ctx.deliverTo(ctx.self()).send(new Park());
            case DELETE -> ctx.deleteState();
        }
        return ++runs;
    }

    @On
    void ring(Ring reminder) {
        notes.add("ring " + reminder.minutes());
    }

    @On
    void park(Park delivery, ShopContext ctx) {
        ctx.stash();
    }

    @OnResult(Till.class)
    void insisted(Till.Insist call, Result<Void> result) {
        notes.add(result.getClass().getSimpleName());
    }

    @On
    List<String> notes(Notes query) {
        return List.copyOf(notes);
    }
}
