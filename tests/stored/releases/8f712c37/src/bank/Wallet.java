package bank;

import dev.casty.annotation.*;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Starts with 100 cents. A wallet whose name ends with {@code down} failed while the data was written. */
@Actor(refusals = Declined.class)
@Durable
@Keyed("wallet")
@RequestRetention(time = "62000d")
public final class Wallet {
    public record Change(long cents) {}

    /** A change without a reply. */
    public record Book(long cents) {}

    /** Debits this wallet, and delivers the credit. */
    public record Pay(String to, long cents) {}

    /** Adds a cent. */
    public record Redeem() {}

    public record DeliverRedeem(String to) {}

    /** Does nothing. Its {@code once} id tells whether two processes have the same text. */
    public record Note(String text) {}

    public record SetTimer() {}

    public record Ring() {}

    public record Read() {}

    private final String name;
    private final World world;
    long balance = 100;

    Wallet(String name, @Provided World world) {
        this.name = name;
        this.world = world;
    }

    @On
    long change(Change order) {
        if (name.endsWith("down")) {
            world.facts.put("reached-" + name, "");
        }
        balance += order.cents();
        if (balance < 0) {
            throw new Declined("no funds");
        }
        return balance;
    }

    @On
    void book(Book order) {
        change(new Change(order.cents()));
    }

    @On
    long pay(Pay order, WalletContext ctx) {
        ctx.deliverTo(WalletRef.of(ctx, order.to())).send(new Book(order.cents()));
        return change(new Change(-order.cents()));
    }

    @On
    CompletionStage<Long> redeem(Redeem order) {
        balance++;
        return CompletableFuture.completedFuture(balance);
    }

    @On
    void deliverRedeem(DeliverRedeem order, WalletContext ctx) {
        ctx.deliverTo(WalletRef.of(ctx, order.to())).send(new Redeem());
    }

    @On
    void note(Note note) {}

    @On
    void setTimer(SetTimer order, WalletContext ctx) {
        ctx.schedule(Duration.ofMinutes(1), new Ring());
    }

    @On
    void ring(Ring ring) {
        world.facts.put("rung-" + name, "");
    }

    @On
    long read(Read query) {
        return balance;
    }
}
