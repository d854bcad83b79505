package dev.casty.tests.calls;

import dev.casty.Behavior;
import dev.casty.Recipient;
import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Refuses in every way that a handler can, and has a field for each kind of change detection. */
@Actor(refusals = {InsufficientFunds.class, IllegalArgumentException.class})
@Durable
@Keyed("drawer")
final class Till {
    enum Way {
        THROW,
        THROW_AFTER_REPLYING,
        THROW_SUBCLASS,
        REFUSE,
        FAIL_STAGE,
        FAIL_STAGE_LATER
    }

    record Take(Way way) {}

    record Defer() {}

    record Fail() {}

    record Ring(String item) {}

    record Spoil(Recipient<String> witness) {}

    record Put(long cents) {}

    record RefuseToPut(long cents) {}

    record TakeLater() {}

    record Show() {}

    int sales;
    String last = "none";
    Funds funds = new Funds(0);

    @SuppressWarnings("CASTY-0213") // only a handler that is rolled back makes it share a collection
    List<String> items = new ArrayList<>();

    List<String> spare = new ArrayList<>(List.of("spare"));
    final Map<String, List<Integer>> byItem = new TreeMap<>();
    transient int handled;
    transient CompletableFuture<Long> later = new CompletableFuture<>();

    Till(String name) {}

    final class Closed implements Behavior {
        @On
        String show(Show query) {
            return "closed";
        }
    }

    @On
    CompletionStage<Long> take(Take order, TillContext ctx) {
        var refusal = refusal();
        switch (order.way()) {
            case THROW -> throw refusal;
            case THROW_AFTER_REPLYING -> {
                ctx.reply(1L);
                throw refusal;
            }
            case THROW_SUBCLASS -> {
                var anonymous = new InsufficientFunds(7) {
                    private static final long serialVersionUID = 1;
                };
                anonymous.initCause(refusal.getCause());
                throw anonymous;
            }
            case REFUSE -> ctx.refuse(refusal);
            case FAIL_STAGE -> {
                return CompletableFuture.failedFuture(refusal);
            }
            case FAIL_STAGE_LATER -> {
                later = new CompletableFuture<>();
                ctx.schedule(Duration.ofMillis(1), new Fail());
                return later.thenApply(_ -> {
                    throw refusal;
                });
            }
        }
        return new CompletableFuture<>();
    }

    private static InsufficientFunds refusal() {
        var refusal = new InsufficientFunds(7);
        refusal.initCause(new IOException("the drawer is stuck"));
        return refusal;
    }

    @On
    void defer(Defer order, ReplyTo<Long> caller, TillContext ctx) {
        later = new CompletableFuture<>();
        var _ = later.thenRun(() -> caller.fail(refusal()));
        ctx.schedule(Duration.ofMillis(1), new Fail());
    }

    @On
    void fail(Fail signal) {
        later.complete(0L);
    }

    @On
    void ring(Ring sale) {
        handled++;
        sales++;
        last = sale.item();
        items.add(sale.item());
        byItem.computeIfAbsent("all", _ -> new ArrayList<>()).add(sales);
    }

    @On
    void spoil(Spoil order, TillContext ctx) {
        ring(new Ring("spoiled"));
        items.removeFirst();
        items = spare;
        items.add("through an alias");
        order.witness().send("spoiled");
        ctx.deliverTo(ctx.self()).send(new Ring("delivered"));
        ctx.remind("ring", Duration.ofSeconds(1), new Ring("reminded"));
        ctx.become(new Closed());
        ctx.deleteState();
        throw new IllegalArgumentException("spoiled");
    }

    @On
    void put(Put order) {
        funds = funds.plus(order.cents());
    }

    @On
    void refuseToPut(RefuseToPut order, TillContext ctx) {
        try {
            funds = funds.plus(order.cents());
        } catch (RuntimeException e) {
            ctx.refuse(e);
        }
    }

    @On
    void takeLater(TakeLater order, TillContext ctx) {
        ctx.schedule(Duration.ofSeconds(1), new Take(Way.THROW));
        ctx.remind("take", Duration.ofSeconds(2), new Take(Way.THROW));
        ctx.deliverTo(TillRef.of(ctx, "other")).send(new Take(Way.THROW));
    }

    @On
    String show(Show query) {
        return sales + " " + last + " " + items + " " + spare + " " + byItem + ", handled " + handled;
    }
}
