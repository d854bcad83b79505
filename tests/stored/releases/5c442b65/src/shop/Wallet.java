package shop;

import dev.casty.annotation.*;
import dev.casty.stream.EventPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Remembers request ids for 171 years, and emits events to a durable and a non-durable follower. */
@Actor
@Durable
@Queryable
@Keyed("wallet")
@RequestRetention(time = "1500000h", count = 50)
@Emits(
        value = Wallet.Event.class,
        keep = 20,
        to = {Tally.class, Exporter.class})
public final class Wallet {
    /** The order of the tags is not part of a request's identity. */
    public record Credit(String article, int cents, Set<String> tags) {
        public Credit(String article, int cents) {
            this(article, cents, Set.of());
        }
    }

    public record Close() {}

    public record Read() {}

    public record Statement(List<Integer> credits, int forTea, EventPosition position) {}

    public sealed interface Event {}

    public record Credited(String article, int cents) implements Event {}

    public record Closed() implements Event {}

    List<Integer> credits = new ArrayList<>();
    Map<String, Integer> byArticle = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    public Wallet(String owner) {}

    /** Returns the number of credits so far. */
    @On
    public int credit(Credit order, WalletContext ctx) {
        if (order.cents() == 0) {
            ctx.refuse(new IllegalArgumentException("nothing to credit"));
            return 0;
        }
        credits.add(order.cents());
        byArticle.merge(order.article(), order.cents(), Integer::sum);
        ctx.emit(new Credited(order.article(), order.cents()));
        return credits.size();
    }

    @On
    void close(Close order, WalletContext ctx) {
        ctx.emit(new Closed());
        ctx.deleteState();
    }

    @On
    Statement read(Read query, WalletContext ctx) {
        return new Statement(List.copyOf(credits), byArticle.getOrDefault("TEA", 0), ctx.position());
    }
}
