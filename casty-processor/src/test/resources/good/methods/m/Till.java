package m;

import dev.casty.Behavior;
import dev.casty.Recipient;
import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import m.TillOp.Paid;

/** Names its own records, which don't exist in the first round. */
@Actor(value = Till.Notice.class, methods = true)
final class Till extends Audited {
    sealed interface Notice {}

    record Closing() implements Notice {}

    record Audit() implements Notice {}

    private final List<String> articles = new ArrayList<>();

    @On
    String add(String article) {
        articles.add(article);
        return "added " + article;
    }

    @On
    String pay(BankRef bank, TillContext ctx) {
        ctx.become(new Paying());
        bank.send().charge(articles.size(), ctx.self().as(Paid.class));
        return "paying";
    }

    @On
    String paid(int cents) {
        return "nothing to pay";
    }

    @On
    void articles(ReplyTo<String> reply) {
        reply.send(articles.toString());
    }

    @On
    CompletionStage<String> replay(List<TillOp> operations, Recipient<Paid> done) {
        return CompletableFuture.completedFuture(operations.toString());
    }

    @On(Closing.class)
    String close() {
        return "closed";
    }

    /** Shares operations between behaviors. */
    abstract static class Stashing implements Behavior {
        @On
        void add(String article, TillContext ctx) {
            ctx.stash();
        }
    }

    final class Paying extends Stashing {
        @On
        String paid(TillContext ctx, int cents) {
            articles.clear();
            ctx.unbecome();
            ctx.unstashAll();
            return "paid " + cents;
        }

        @On(TillOp.Articles.class)
        String articles() {
            return "frozen";
        }

        @On(TillOp.class)
        String other(TillOp operation) {
            return "busy: " + operation;
        }

        @On(Notice.class)
        String notice() {
            return "later";
        }
    }
}
