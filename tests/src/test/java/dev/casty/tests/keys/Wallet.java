package dev.casty.tests.keys;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.Provided;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A durable actor whose key is a string. */
@Actor
@Durable
@Keyed(value = "wallet", idle = "2s")
final class Wallet {
    record Add(int cents) {}

    record History() {}

    record Owner() {}

    record Pay(WalletRef to, int cents) {}

    record AddLater(int cents, Duration delay) {}

    /** Deletes the state. */
    record Close() {}

    /** Like {@link Close}, as a delivery. */
    record CloseOther(WalletRef other) {}

    record Stop() {}

    record Self() {}

    final String owner;
    private final Starts starts;
    List<Integer> history = new ArrayList<>();

    Wallet(String owner, @Provided Starts starts) {
        this.owner = owner;
        this.starts = starts;
    }

    @OnStart
    void start() {
        starts.add(owner);
    }

    @On
    void add(Add order) {
        history.add(order.cents());
    }

    @On
    List<Integer> history(History query) {
        return List.copyOf(history);
    }

    @On
    String owner(Owner query) {
        return owner;
    }

    @On
    void pay(Pay order, WalletContext ctx) {
        history.add(-order.cents());
        ctx.deliverTo(order.to()).send(new Add(order.cents()));
    }

    @On
    void addLater(AddLater order, WalletContext ctx) {
        ctx.remind("add", order.delay(), new Add(order.cents()));
    }

    @On
    void close(Close order, WalletContext ctx) {
        ctx.deleteState();
    }

    @On
    void closeOther(CloseOther order, WalletContext ctx) {
        ctx.deliverTo(order.other()).send(new Close());
    }

    @On
    void stop(Stop order, WalletContext ctx) {
        ctx.stop();
    }

    @On
    WalletRef self(Self query, WalletContext ctx) {
        return ctx.self();
    }
}
