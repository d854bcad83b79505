package shop;

import dev.casty.annotation.*;
import java.util.ArrayList;
import java.util.List;

/** Receives deliveries and outbox messages. A negative number becomes a dead letter unless it has been allowed. */
@Actor
@Durable
@Keyed(value = "ledger", idle = "1h")
public final class Ledger {
    public record Post(int number) {}

    /** The stored one is stashed. */
    public record File(int number) {}

    public record Allow(int number) {}

    public record Read() {}

    private final World world;
    List<Integer> posted = new ArrayList<>();
    List<Integer> allowed = new ArrayList<>();

    public Ledger(String name, @Provided World world) {
        this.world = world;
    }

    @On
    @Retry(initialBackoff = "1s", multiplier = 1, timeLimit = "1h", abortOn = ArithmeticException.class)
    void post(Post post, LedgerContext ctx) {
        world.attempt("post", post.number(), ctx.deliveryId().orElse("asked"));
        if (post.number() < 0 && !allowed.contains(post.number())) {
            throw new ArithmeticException("overdrawn");
        }
        posted.add(post.number());
    }

    @On
    void file(File file, LedgerContext ctx) {
        world.facts.put("file-" + file.number(), ctx.deliveryId().orElseThrow());
        posted.add(file.number());
    }

    @On
    void allow(Allow order) {
        allowed.add(order.number());
    }

    @On
    List<Integer> read(Read query) {
        return List.copyOf(posted);
    }
}
