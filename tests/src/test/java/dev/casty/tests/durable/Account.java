package dev.casty.tests.durable;

import dev.casty.Behavior;
import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.OnStop;
import dev.casty.annotation.PreRestart;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/** A durable account that also sends to and asks other actors. */
@Actor
@Durable
class Account {
    record Deposit(int amount) {}

    record DepositAndFail(int amount) {}

    record DepositAndTell(int amount, LedgerRef ledger, boolean thenFail) {}

    record DepositAndAsk(int amount, LedgerRef ledger) {}

    record DepositLater(CompletableFuture<Integer> amount) {}

    /** Deposits the amount and replies, once both futures have completed. */
    record DepositWhenPaid(CompletableFuture<Integer> amount, CompletableFuture<Void> booked) {}

    /** Switches to a behavior that doubles deposits, once the future has completed. */
    record Promote(CompletableFuture<Void> agreed) {}

    record Balance() {}

    record BalanceThen(CompletableFuture<Void> when) {}

    record Promise(int amount, CompletableFuture<String> word) {}

    record Defer(int amount) {}

    record Decline(int amount) {}

    record Freeze(int until) {}

    record Thaw() {}

    record Halt() {}

    record Wait(CountDownLatch begun, CountDownLatch until) {}

    int balance;
    final List<String> entries = new ArrayList<>();

    @Nullable
    String note;

    transient int starts;
    transient @Nullable ReplyTo<String> deferred;

    @OnStart
    void start() {
        starts++;
    }

    @On
    void deposit(Deposit message) {
        balance += message.amount;
        entries.add("+" + message.amount);
    }

    @On
    void depositAndFail(DepositAndFail message) {
        balance += message.amount;
        entries.add("never");
        note = "never";
        throw new IllegalStateException("as told");
    }

    @On
    void depositAndTell(DepositAndTell message) {
        balance += message.amount;
        message.ledger.send(new Ledger.Line("deposit " + message.amount));
        if (message.thenFail) {
            throw new IllegalStateException("as told");
        }
    }

    @On
    int depositAndAsk(DepositAndAsk message) {
        balance += message.amount;
        message.ledger.send(new Ledger.Line("before"));
        int lines = message.ledger.ask(new Ledger.Count());
        message.ledger.send(new Ledger.Line("after"));
        return lines;
    }

    @On
    void depositLater(DepositLater message, AccountContext ctx) {
        ctx.pipeToSelf(message.amount, (self, amount) -> balance += amount, (self, failure) -> note = "failed");
    }

    @On
    void depositWhenPaid(DepositWhenPaid message, AccountContext ctx, ReplyTo<Integer> replyTo) {
        ctx.pipeToSelf(
                message.amount,
                (self, amount) -> ctx.pipeToSelf(
                        message.booked,
                        (again, nothing) -> {
                            balance += amount;
                            replyTo.send(balance);
                        },
                        (again, failure) -> replyTo.fail(failure)),
                (self, failure) -> replyTo.fail(failure));
    }

    @On
    void promote(Promote message, AccountContext ctx) {
        ctx.pipeToSelf(
                message.agreed, (self, nothing) -> ctx.become(new Promoted()), (self, failure) -> note = "failed");
    }

    @On
    int balance(Balance message) {
        return balance;
    }

    @On
    void balanceThen(BalanceThen message, AccountContext ctx, ReplyTo<Integer> replyTo) {
        ctx.pipeToSelf(
                message.when, (self, nothing) -> replyTo.send(balance), (self, failure) -> replyTo.fail(failure));
    }

    @On
    CompletionStage<String> promise(Promise message) {
        balance += message.amount;
        return message.word;
    }

    @On
    void defer(Defer message, ReplyTo<String> replyTo) {
        balance += message.amount;
        replyTo.send("deferred");
    }

    @On
    void decline(Decline message, ReplyTo<String> replyTo) {
        balance += message.amount;
        replyTo.fail(new IllegalStateException("declined"));
    }

    @On
    void freeze(Freeze message, AccountContext ctx) {
        ctx.become(new Frozen(message.until));
    }

    @On
    void thaw(Thaw message) {}

    @On
    void await(Wait message) throws InterruptedException {
        message.begun.countDown();
        message.until.await();
    }

    @On
    void halt(Halt message, AccountContext ctx) {
        balance = -1;
        ctx.stop();
    }

    @PreRestart
    void beforeRestart() {
        note = "dirty";
    }

    @OnStop
    void stop() {
        entries.add("stopped");
    }

    /** Ignores ordinary deposits until it is thawed, and has a stored field of its own. */
    static final class Frozen implements Behavior {
        int until;

        Frozen(int until) {
            this.until = until;
        }

        @On
        int balance(Balance message) {
            return -until;
        }

        /** Changes the behavior's field in a continuation. */
        @On
        void depositWhenPaid(DepositWhenPaid message, AccountContext ctx, ReplyTo<Integer> replyTo) {
            ctx.pipeToSelf(
                    message.amount,
                    (self, more) -> {
                        until += more;
                        replyTo.send(until);
                    },
                    (self, failure) -> replyTo.fail(failure));
        }

        @On
        void depositAndFail(DepositAndFail message) {
            throw new IllegalStateException("as told");
        }

        @On
        void thaw(Thaw message, AccountContext ctx) {
            ctx.unbecome();
        }
    }

    /** An inner-class behavior, which accesses the account's fields. */
    final class Promoted implements Behavior {
        @On
        void deposit(Deposit message) {
            balance += 2 * message.amount;
        }

        @On
        int balance(Balance message) {
            return balance;
        }
    }
}
