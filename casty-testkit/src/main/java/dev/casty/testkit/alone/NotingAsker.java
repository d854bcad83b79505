package dev.casty.testkit.alone;

import dev.casty.ReplyTo;
import org.jspecify.annotations.Nullable;

/**
 * A {@link ReplyTo} that records the reply or failure as an effect.
 *
 * @param <R> the reply type
 */
record NotingAsker<R extends @Nullable Object>(Notes notes) implements ReplyTo<R> {
    @Override
    public void send(R reply) {
        notes.add(new Effect.Replied(reply));
    }

    @Override
    public void fail(Throwable cause) {
        notes.add(new Effect.Refused(cause));
    }
}
