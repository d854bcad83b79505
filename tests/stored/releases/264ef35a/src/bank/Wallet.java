package bank;

import dev.casty.Result;
import dev.casty.annotation.*;
import java.time.Duration;

/** Starts with 100 cents. The stored deliveries to a wallet whose name ends with {@code down} are failing. */
@Actor(refusals = Declined.class)
@Durable
@Keyed("wallet")
@RequestRetention(time = "62000d")
public final class Wallet {
    public record Change(long cents) {}

    /** Debits this wallet, and delivers a credit at once or a day later. */
    public record Pay(String to, long cents, boolean isTomorrow) {}

    public record Due(String to, long cents) {}

    public record Credit(long cents) {}

    /** Also fails four times in the reader, so a stored one must keep its unlimited attempts. */
    public record ShakyCredit(long cents) {}

    /** Calls another wallet to debit it. */
    public record Collect(String from, long cents) {}

    public record Freeze(boolean isFrozen) {}

    /** Kept the writing wallet from storing anything until its process was killed. */
    public record Block() {}

    public record Fail() {}

    public record Close() {}

    public record Row(@Indexed String name, long balance) {}

    public record Read() {}

    private final String name;
    private final World world;
    long balance = 100;
    boolean isFrozen;

    Wallet(String name, @Provided World world) {
        this.name = name;
        this.world = world;
    }

    @View
    Row row() {
        return new Row(name, balance);
    }

    @On
    long change(Change order) {
        world.facts.put("reached-" + name, "");
        balance += order.cents();
        if (isFrozen) {
            throw new Declined.Frozen(order.cents());
        } else if (balance < 0) {
            throw new Declined(-balance);
        }
        return balance;
    }

    @On
    long pay(Pay order, WalletContext ctx) {
        var due = new Due(order.to(), order.cents());
        if (order.isTomorrow()) {
            ctx.remind(order.to(), Duration.ofDays(1), due);
        } else {
            due(due, ctx);
        }
        return change(new Change(-order.cents()));
    }

    @On
    void due(Due due, WalletContext ctx) {
        var receiver = ctx.deliverTo(WalletRef.of(ctx, due.to()));
        if (due.to().startsWith("shaky")) {
            receiver.send(new ShakyCredit(due.cents()));
        } else {
            receiver.send(new Credit(due.cents()));
        }
    }

    @On
    void credit(Credit order, WalletContext ctx) {
        world.facts.putIfAbsent("same-delivery-" + name, ctx.deliveryId().orElseThrow());
        change(new Change(order.cents()));
    }

    @On
    @Retry(maxBackoff = "1s")
    void shakyCredit(ShakyCredit order, WalletContext ctx) {
        credit(new Credit(order.cents()), ctx);
        if (world.facts.merge("failures", "x", String::concat).length() < 5) {
            throw new IllegalStateException("not yet");
        }
    }

    @On
    void collect(Collect order, WalletContext ctx) {
        ctx.call(WalletRef.of(ctx, order.from()), new Change(-order.cents()));
    }

    @OnResult(Wallet.class)
    void collected(Change call, Result<Long> result, WalletContext ctx) {
        world.facts.put("result-" + name, "");
        if (result instanceof Result.Done) {
            balance -= call.cents();
        } else {
            world.add(
                    name,
                    ctx.refusal().orElse(null) instanceof Declined refusal ? refusal.describe() : result.toString());
        }
    }

    @On
    long freeze(Freeze order) {
        isFrozen = order.isFrozen();
        return balance;
    }

    @On
    void block(Block order) {
        world.facts.put("blocked-" + name, "");
    }

    @On
    void fail(Fail order) {
        throw new ArithmeticException("not yet");
    }

    @On
    void close(Close order, WalletContext ctx) {
        ctx.deleteState();
    }

    @On
    long read(Read query) {
        return balance;
    }
}
