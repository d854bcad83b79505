package dev.casty.testkit;

import org.jspecify.annotations.Nullable;

/**
 * Computes the stubbed reply to a message, for a {@link Fake} or for {@link dev.casty.testkit.alone.Alone}.
 *
 * @param <M> the message type
 * @since 0.1.0
 */
@FunctionalInterface
public interface Answer<M> {
    /**
     * Returns the reply to a message. If the message has no reply type, the result is ignored and may be null.
     *
     * @throws Throwable to fail the ask with an {@link dev.casty.ActorFailedException} that has this cause, unless
     *     it is a declared refusal, which the ask throws as it is
     */
    @Nullable
    Object to(M message) throws Throwable;
}
