package dev.casty.tests.calls;

import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStop;
import dev.casty.annotation.Provided;
import dev.casty.annotation.RequestRetention;
import dev.casty.annotation.Retry;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A durable receiver with one handler for each way to reply. */
@Actor
@Durable
@RequestRetention(time = "1h", count = 3)
final class Wallet {
    record Credit(int cents) {}

    record Debit(int cents) {}

    record Note(Set<String> tags) {}

    record Transfer(List<String> route, BigDecimal amount) {}

    record Label(Map<String, Set<List<String>>> groups, Collection<String> others) {}

    /** Throws while {@link Faults#failures} is positive. */
    record Flaky(int cents) {}

    record Invalid() {}

    /** Stashed until the wallet is opened. */
    record Gated(int cents) {}

    record Open() {}

    /** Answered by the next {@link Release}. */
    record Hold() {}

    record Release(boolean fails) {}

    record Slow() {}

    record Close() {}

    /** Stops the actor, whose stop hook then deletes the state. */
    record Retire() {}

    record Balance() {}

    static final class Overdrawn extends RuntimeException {
        private static final long serialVersionUID = 1;

        final int missing;

        Overdrawn(int missing) {
            super("short by " + missing);
            this.missing = missing;
        }
    }

    /** What a test controls from outside. */
    static final class Faults {
        final CompletableFuture<Integer> slow = new CompletableFuture<>();
        int failures;
    }

    private final Faults faults;
    private transient boolean isRetired;

    int balance;
    boolean isOpen;
    List<ReplyTo<Integer>> holders = new ArrayList<>();

    Wallet(@Provided Faults faults) {
        this.faults = faults;
    }

    @On
    int credit(Credit order) {
        balance += order.cents();
        return balance;
    }

    @On
    void debit(Debit order, WalletContext ctx) throws Overdrawn {
        if (order.cents() > balance) {
            ctx.refuse(new Overdrawn(order.cents() - balance));
        } else {
            balance -= order.cents();
        }
    }

    @On
    void note(Note note) {
        balance++;
    }

    @On
    void transfer(Transfer order) {
        balance++;
    }

    @On
    void label(Label order) {
        balance++;
    }

    @On
    int flaky(Flaky order) {
        balance += order.cents();
        if (faults.failures-- > 0) {
            throw new IllegalStateException("flaky");
        }
        return balance;
    }

    @On
    @Retry(abortOn = IllegalArgumentException.class)
    int invalid(Invalid order) {
        balance++;
        if (faults.failures-- > 0) {
            throw new IllegalArgumentException("no such account");
        }
        return balance;
    }

    @On
    int gated(Gated order, WalletContext ctx) {
        if (!isOpen) {
            ctx.stash();
            return 0;
        }
        return credit(new Credit(order.cents()));
    }

    @On
    void open(Open order, WalletContext ctx) {
        isOpen = true;
        ctx.unstashAll();
    }

    @On
    void hold(Hold order, ReplyTo<Integer> replyTo) {
        holders.add(replyTo);
    }

    @On
    void release(Release order) {
        holders.forEach(each -> each.send(holders.size()));
        holders.clear();
        if (order.fails()) {
            throw new IllegalStateException("failed after replying");
        }
    }

    @On
    CompletionStage<Integer> slow(Slow order) {
        balance++;
        return faults.slow;
    }

    @On
    int close(Close order, WalletContext ctx) {
        ctx.deleteState();
        return balance;
    }

    @On
    void retire(Retire order, WalletContext ctx) {
        isRetired = true;
        ctx.stop();
    }

    @OnStop
    void stopped(WalletContext ctx) {
        if (isRetired) {
            ctx.deleteState();
        }
    }

    @On
    int balance(Balance query) {
        return balance;
    }
}
