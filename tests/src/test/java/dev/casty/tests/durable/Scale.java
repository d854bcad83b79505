package dev.casty.tests.durable;

import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.LoadState;
import dev.casty.annotation.On;
import dev.casty.annotation.SaveState;
import java.util.concurrent.CompletableFuture;

/** A durable actor with a custom saved state, which can only be saved while both sides weigh the same. */
@Actor
@Durable
class Scale {
    record Put(int weight) {}

    record PutOnOneSide(int weight) {}

    record TellWhenDone(CompletableFuture<String> word) {}

    record Saved(int weight) {}

    private int left;
    private int right;

    @On
    int put(Put order) {
        left += order.weight();
        right += order.weight();
        return left;
    }

    @On
    void putOnOneSide(PutOnOneSide order) {
        left += order.weight();
    }

    @On
    void tellWhenDone(TellWhenDone question, ScaleContext ctx, ReplyTo<String> replyTo) {
        ctx.pipeToSelf(question.word(), (self, word) -> replyTo.send(word), (self, failure) -> replyTo.fail(failure));
    }

    @SaveState
    Saved save() {
        if (left != right) {
            throw new IllegalStateException(left + " is not " + right);
        }
        return new Saved(left);
    }

    @LoadState
    void load(Saved saved) {
        left = saved.weight();
        right = saved.weight();
    }
}
