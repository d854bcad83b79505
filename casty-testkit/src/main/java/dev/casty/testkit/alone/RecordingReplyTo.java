package dev.casty.testkit.alone;

import dev.casty.ReplyTo;
import org.jspecify.annotations.Nullable;

/**
 * A {@link ReplyTo} that records the reply or failure as an effect.
 *
 * @param <R> the reply type
 */
record RecordingReplyTo<R extends @Nullable Object>(EffectLog log) implements ReplyTo<R> {
    @Override
    public void send(R reply) {
        log.add(new Effect.Replied(reply));
    }

    @Override
    public void fail(Throwable cause) {
        log.add(new Effect.Refused(cause));
    }
}
