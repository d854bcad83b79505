package market;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import dev.casty.annotation.RequestRetention;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Starts with 100 cents. While the data is written, the wallet {@code down} fails, and those named {@code blocked…}
 * block.
 */
@Actor(methods = true, refusals = Declined.class)
@Durable
@Keyed("wallet")
@RequestRetention(time = "62000d")
@Emits(Wallet.Changed.class)
final class Wallet {
    /** A credit of this amount fails until the world is repaired. */
    static final long UNLUCKY = 13;

    record Changed(long cents) {}

    private final String name;
    private final World world;
    long balance = 100;
    List<Long> changes = new ArrayList<>();
    int failedLogins;

    Wallet(String name, @Provided World world) {
        this.name = name;
        this.world = world;
    }

    @On
    long change(long cents, WalletContext ctx) {
        if (name.equals("down")) {
            world.fail("delivery-" + name, ctx.deliveryId().orElseThrow());
        } else if (name.startsWith("blocked")) {
            world.block("delivery-" + name, ctx.deliveryId().orElseThrow());
        }
        if (balance + cents < 0) {
            throw new Declined("no funds");
        }
        balance += cents;
        changes.add(cents);
        ctx.emit(new Changed(cents));
        return balance;
    }

    @On
    void pay(String to, long cents, WalletContext ctx) {
        change(-cents, ctx);
        ctx.deliverTo(WalletRef.of(ctx, to)).credit(cents);
    }

    @On
    void payTomorrow(String to, long cents, WalletContext ctx) {
        ctx.remind(to, Duration.ofDays(1), new WalletOp.Pay(to, cents));
    }

    @On
    void credit(long cents, WalletContext ctx) {
        change(cents, ctx);
        if (cents == UNLUCKY && !world.isRepaired) {
            world.unluckyAttempts.incrementAndGet();
            throw new IllegalStateException("unlucky");
        }
        world.facts.put("credited-" + name, "");
    }

    @On
    void logIn(WalletContext ctx) {
        failedLogins++;
        ctx.refuse(new Declined("wrong password"));
    }

    @On
    String statement() {
        return balance + " after " + changes;
    }

    @On
    int failedLogins() {
        return failedLogins;
    }
}
