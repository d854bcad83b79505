package dev.casty.tests.calls;

import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import dev.casty.annotation.RequestRetention;
import java.util.ArrayList;
import java.util.List;

/** A durable receiver that sets no count for its request ids. */
@Actor
@Durable
@RequestRetention(time = "1h")
final class Merchant {
    /** Answered with the new balance. */
    record Pay(int cents) {}

    /** A payment that is stashed until the merchant is opened. */
    record PayWhenOpen(int cents) {}

    record Open() {}

    /** Answered by the next {@link Open}. */
    record AwaitOpening() {}

    record Note(int cents) {}

    record Erase() {}

    record Close() {}

    /** The amounts for which a handler has run, whether or not its change was committed. */
    record Runs(List<Integer> cents) {}

    private final Runs runs;
    int balance;
    boolean isOpen;
    List<ReplyTo<Integer>> waiting = new ArrayList<>();

    Merchant(@Provided Runs runs) {
        this.runs = runs;
    }

    @On
    int pay(Pay order) {
        runs.cents().add(order.cents());
        balance += order.cents();
        return balance;
    }

    @On
    int payWhenOpen(PayWhenOpen order, MerchantContext ctx) {
        if (!isOpen) {
            ctx.stash();
            return 0;
        }
        return pay(new Pay(order.cents()));
    }

    @On
    void open(Open order, MerchantContext ctx) {
        isOpen = true;
        waiting.forEach(each -> each.send(balance));
        waiting.clear();
        ctx.unstashAll();
    }

    @On
    void awaitOpening(AwaitOpening order, ReplyTo<Integer> replyTo) {
        waiting.add(replyTo);
    }

    @On
    void note(Note note) {
        runs.cents().add(note.cents());
    }

    @On
    void erase(Erase order, MerchantContext ctx) {
        ctx.erase();
    }

    @On
    int close(Close order, MerchantContext ctx) {
        ctx.deleteState();
        return balance;
    }
}
