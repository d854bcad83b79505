package dev.casty.tests.durable;

import dev.casty.Behavior;
import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Changes fields of every kind together, so that a partial recovery can be detected. */
@Actor
@Durable
class Depot {
    /** Stores a string of the given length under a key. */
    record Store(int place, int letters) {}

    record StoreLater(Duration delay, Store order) {}

    record StoreWhenDone(CompletableFuture<Store> order) {}

    record Fail(Store order) {}

    record Close() {}

    record Open() {}

    record Look() {}

    /** A hash of the state after a given change. */
    record Contents(int change, int hash) {}

    /** Every state that any instance has held, whether or not it was written. */
    static final class History {
        private final Map<Integer, Contents> all = new HashMap<>();

        boolean has(Contents contents) {
            return contents.change() == 0 || contents.equals(all.get(contents.change()));
        }
    }

    final History history;
    int change;
    String last = "";
    Map<Integer, String> places = new LinkedHashMap<>();
    List<Integer> changes = new ArrayList<>();
    final List<Integer> lengths = new ArrayList<>();

    Depot(History history) {
        this.history = history;
    }

    private Contents contents(int closedSince) {
        return new Contents(
                change, List.of(last, places, changes, lengths, closedSince).hashCode());
    }

    private Contents store(Store order, int closedSince) {
        change = history.all.size() + 1;
        last = "change " + change;
        places.put(order.place(), last + "x".repeat(order.letters()));
        changes.add(change);
        lengths.add(order.letters());
        if (lengths.size() > 10) {
            lengths.remove(0);
        }
        var now = contents(closedSince == 0 ? 0 : change);
        history.all.put(change, now);
        return now;
    }

    @On
    Contents store(Store order) {
        return store(order, 0);
    }

    @On
    void storeLater(StoreLater order, DepotContext ctx) {
        ctx.schedule(order.delay(), order.order());
    }

    @On
    void storeWhenDone(StoreWhenDone order, DepotContext ctx, ReplyTo<Contents> replyTo) {
        ctx.pipeToSelf(
                order.order(),
                (self, now) -> {
                    self.send(now);
                    replyTo.send(new Contents(0, 0));
                },
                (self, failure) -> replyTo.fail(failure));
    }

    @On
    Contents fail(Fail message) {
        store(message.order(), 0);
        throw new IllegalStateException("as told");
    }

    @On
    Contents close(Close order, DepotContext ctx) {
        var now = store(new Store(0, 0), 1);
        ctx.become(new Closed(change));
        return now;
    }

    @On
    Contents open(Open order) {
        return contents(0);
    }

    @On
    Contents look(Look question) {
        return contents(0);
    }

    /** Stashes orders for even keys, and stores the others immediately. */
    final class Closed implements Behavior {
        int since;

        Closed(int since) {
            this.since = since;
        }

        @On
        Contents store(Store order, DepotContext ctx) {
            if (order.place() % 2 == 0) {
                ctx.stash();
                return contents(since);
            }
            var now = Depot.this.store(order, since);
            since = change;
            return now;
        }

        @On
        Contents fail(Fail message) {
            Depot.this.store(message.order(), since);
            since = change;
            throw new IllegalStateException("as told");
        }

        @On
        Contents open(Open order, DepotContext ctx) {
            ctx.unbecome();
            ctx.unstashAll();
            return Depot.this.store(new Store(0, 0), 0);
        }

        @On
        Contents look(Look question) {
            return contents(since);
        }
    }
}
