package dev.casty.runtime.actor.turn;

import dev.casty.ActorFailedException;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.AskFailure;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.host.EffectHolder;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.spi.ActorType;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The actor whose handler is running, as its {@link Input} sees it. Confined to the actor's thread. */
public interface Receiver extends ActorEndpoint, EffectHolder {
    ActorType<?, ?> actorType();

    /** Returns the message that is being handled, or null if there is none. */
    @Nullable
    Object current();

    /** Returns the way in of the current message. */
    Input input();

    /** Releases an effect once the actor's changes so far, and those of a running handler, are durable. */
    void afterCommit(DeferredEffect effect);

    /** Reports the refusal of the current message as a dead letter, because no sender waits for its outcome. */
    void reportRefusal(Throwable cause);

    /** Returns the failure for the sender of the current message, whose handler has thrown. */
    default AskFailure failureFor(Throwable cause) {
        // The text is built here, because the sender's thread, which creates the exception, must not read the actor.
        var text = path() + " failed while handling " + Descriptions.name(Objects.requireNonNull(current(), "message"))
                + ": " + Descriptions.describe(cause);
        return () -> new ActorFailedException(text, cause);
    }
}
