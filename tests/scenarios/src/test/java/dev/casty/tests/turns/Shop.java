package dev.casty.tests.turns;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Provided;
import java.time.Duration;

/** Has every kind of unfinished work once it is open. Its start hook resumes a pending refund. */
@Actor(refusals = Declined.class)
@Durable
@Keyed("turn_shop")
@Prefix("Shop")
final class Shop {
    /** The actions that a handler takes in addition to changing a field. */
    enum Action {
        NOTHING,
        SCHEDULE,
        CANCEL_RECEIVE_TIMEOUT,
        REPLACE_RECEIVE_TIMEOUT,
        SPAWN,
        STOP_CHILD,
        REPLACE_CHILD,
        UNWATCH,
        UNSTASH,
        PIPE,
        STOP,
        DELETE
    }

    record Open() {}

    record Act(Action action, boolean refuses) {}

    record Note(String text) {}

    record Postponed() {}

    record Refunded(long cents) {}

    /** Fails while the world is broken. */
    record Restock() {}

    record Order() {}

    record Close() {}

    long cents = 100;
    boolean awaitsRefund;
    private final World world;

    Shop(String name, @Provided World world) {
        this.world = world;
    }

    @OnStart
    void start(ShopContext ctx) {
        world.log.add("shop starts");
        if (awaitsRefund) {
            requestRefund(ctx);
        }
    }

    private void requestRefund(ShopContext ctx) {
        world.log.add("refund requested");
        ctx.pipeToSelf(world.bank, (self, refund) -> self.send(new Refunded(refund)), (self, failure) -> {});
    }

    @On
    void open(Open order, ShopContext ctx) {
        awaitsRefund = true;
        requestRefund(ctx);
        ctx.schedule(Duration.ofSeconds(70), new Note("earlier timer"));
        ctx.receiveTimeout(Duration.ofSeconds(45), new Note("idle"));
        ctx.watch(ctx.actor("clerk", ClerkRef.spec("clerk")), new Note("clerk has left"));
    }

    @On
    void postpone(Postponed message, ShopContext ctx) {
        if (awaitsRefund) {
            world.log.add("stashed");
            ctx.stash();
        } else {
            world.log.add("unstashed");
        }
    }

    @On
    void refunded(Refunded refund, ShopContext ctx) {
        cents += refund.cents();
        awaitsRefund = false;
        ctx.unstashAll();
    }

    @On
    void act(Act order, ShopContext ctx) {
        cents--;
        switch (order.action()) {
            case NOTHING -> {}
            case SCHEDULE -> ctx.schedule(Duration.ofSeconds(5), new Note("new timer"));
            case CANCEL_RECEIVE_TIMEOUT -> ctx.cancelReceiveTimeout();
            case REPLACE_RECEIVE_TIMEOUT -> ctx.receiveTimeout(Duration.ofSeconds(5), new Note("new timeout"));
            case SPAWN -> ctx.actor("trainee", ClerkRef.spec("trainee"));
            case STOP_CHILD -> ctx.children().forEach(ctx::stop);
            case REPLACE_CHILD -> {
                ctx.children().forEach(ctx::stop);
                ctx.actor("clerk", ClerkRef.spec("successor"));
            }
            case UNWATCH -> ctx.children().forEach(ctx::unwatch);
            case UNSTASH -> ctx.unstashAll();
            case PIPE ->
                ctx.pipeToSelf(
                        world.bank, (self, refund) -> self.send(new Note("new callback")), (self, failure) -> {});
            case STOP -> ctx.stop();
            case DELETE -> ctx.deleteState();
        }
        if (order.refuses()) {
            throw new Declined("no");
        }
    }

    @On
    void note(Note note) {
        world.log.add(note.text());
    }

    @On
    void order(Order order, ShopContext ctx) {
        ctx.deliverTo(ctx.self()).send(new Restock());
    }

    @On
    void restock(Restock delivery) {
        cents += 1_000;
        if (world.isBroken) {
            world.log.add("restock fails");
            throw new IllegalStateException("the supplier is down");
        }
    }

    @On
    long close(Close order, ShopContext ctx) {
        ctx.children().forEach(ctx::stop);
        return cents;
    }
}
