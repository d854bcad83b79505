package shop;

import dev.casty.annotation.*;
import java.util.ArrayList;
import java.util.List;

/** Receives deliveries, compensations and calls.  */
@Actor
@Durable
@Keyed("ledger")
public final class Ledger {
    public record Post(int number) {}

    public record Count(int number) {}

    /** Fails more often than its policy allows, so only a compensation is ever handled. */
    public record Refund(int number) {}

    public record Close() {}

    public record Read() {}

    private final World world;
    List<Integer> posted = new ArrayList<>();

    Ledger(String name, @Provided World world) {
        this.world = world;
    }

    @On
    void post(Post order) {
        posted.add(order.number());
    }

    @On
    int count(Count order) {
        post(new Post(order.number()));
        return posted.size();
    }

    @On
    @Retry(maxAttempts = 1, initialBackoff = "200ms", multiplier = 1)
    void refund(Refund order, LedgerContext ctx) {
        world.facts.put("same-refund", ctx.deliveryId().orElseThrow());
        if (world.attempts.merge("refund", 1, Integer::sum) < 3) {
            throw new IllegalStateException("not yet");
        }
        posted.add(order.number());
    }

    @On
    void close(Close order, LedgerContext ctx) {
        ctx.deleteState();
    }

    @On
    List<Integer> read(Read query) {
        return List.copyOf(posted);
    }
}
