package dev.casty.tests.deliveries;

import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Calls an external caterer that doesn't answer the first calls. */
@Actor
final class Line {
    record Order(int number) {}

    /** Like {@link Order}, but reports failure through a {@code ReplyTo} instead of a stage. */
    record Question(int number) {}

    static final int VAIN_CALLS = 7;

    int calls;

    @On
    CompletionStage<Host.Answer> order(Order order) {
        return calls++ < VAIN_CALLS
                ? CompletableFuture.failedFuture(new IOException("nobody answers"))
                : CompletableFuture.completedFuture(new Host.Answer(order.number()));
    }

    @On
    void question(Question question, ReplyTo<Host.Answer> caller) {
        if (calls++ < VAIN_CALLS) {
            caller.fail(new IOException("nobody answers"));
        } else {
            caller.send(new Host.Answer(question.number()));
        }
    }
}
