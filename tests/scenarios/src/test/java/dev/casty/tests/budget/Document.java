package dev.casty.tests.budget;

import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A state of any size, which can do what keeps an actor in memory. */
@Actor
@Durable
@Keyed("budget.document")
final class Document {
    record Write(int characters) {}

    record Count(int words) {}

    record Read() {}

    record ReadOther(int number) {}

    record Copy(int to) {}

    record Lock(Duration time) {}

    record Unlock() {}

    record AwaitReview() {}

    record Sign() {}

    /** Completes when a signature has been approved outside the actor system. */
    static final CompletableFuture<Boolean> APPROVAL = new CompletableFuture<>();

    record Countersign() {}

    static final CompletableFuture<Boolean> SECOND_APPROVAL = new CompletableFuture<>();

    record ReadAtStart(int number) {}

    String text = "";
    Map<Integer, Long> wordCounts = new HashMap<>();
    int source = -1;
    List<ReplyTo<Boolean>> signers = new ArrayList<>();

    Document(int number) {}

    @OnStart
    void start(DocumentContext ctx) {
        if (source >= 0) {
            var _ = DocumentRef.of(ctx, source).ask(new Read());
        }
    }

    @On
    void write(Write order) {
        text = "x".repeat(order.characters());
    }

    @On
    void count(Count order) {
        for (int word = 0; word < order.words(); word++) {
            wordCounts.put(wordCounts.size(), 1_000L + word);
        }
    }

    @On
    int read(Read query) {
        return text.length();
    }

    @On
    int readOther(ReadOther query, DocumentContext ctx) {
        return DocumentRef.of(ctx, query.number()).ask(new Read());
    }

    @On
    void copy(Copy order, DocumentContext ctx) {
        ctx.deliverTo(DocumentRef.of(ctx, order.to())).send(new Write(text.length()));
    }

    @On
    void lock(Lock order, DocumentContext ctx) {
        ctx.schedule(order.time(), new Unlock());
    }

    @On
    void unlock(Unlock order) {}

    @On
    CompletionStage<Boolean> awaitReview(AwaitReview query) {
        return new CompletableFuture<>();
    }

    @On
    void sign(Sign order, ReplyTo<Boolean> replyTo) {
        var _ = APPROVAL.thenAccept(replyTo::send);
    }

    @On
    void countersign(Countersign order, ReplyTo<Boolean> replyTo) {
        signers.add(replyTo);
        var _ = SECOND_APPROVAL.thenAccept(replyTo::send);
    }

    @On
    void readAtStart(ReadAtStart order) {
        source = order.number();
    }
}
