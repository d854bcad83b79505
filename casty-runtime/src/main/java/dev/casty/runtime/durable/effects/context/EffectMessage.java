package dev.casty.runtime.durable.effects.context;

import dev.casty.runtime.actor.failure.DeclaredRefusal;
import dev.casty.runtime.actor.mailbox.Envelope;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A delivery, reply or reminder on its way through a durable actor's handler. The actor calls {@link #begin}, runs the
 * handler, and then calls either {@link #complete} and {@link #afterCommit}, or {@link #failed}. The changes that these
 * steps make to the state's parts are committed or rolled back together with the handler's.
 */
public abstract class EffectMessage extends Envelope {
    private final Object content;
    private boolean hasBeenStashed;
    private @Nullable String asked;

    /** The content is the message, or an {@link ObservedMessage} with it. */
    public EffectMessage(Object content) {
        this.content = content;
    }

    @Override
    public final Object message() {
        return ObservedMessage.unwrap(content);
    }

    public final @Nullable ObservedMessage observed() {
        return content instanceof ObservedMessage observed ? observed : null;
    }

    public final Object content() {
        return content;
    }

    /** Returns false if the message is obsolete and must not be handled. */
    public abstract boolean begin();

    /** Marks the message as handled. Not called if the handler has stashed it. */
    public abstract void complete(@Nullable Object result);

    /** Makes the message survive a restart, and returns what goes into the in-memory stash. */
    public abstract EffectMessage stash();

    /** Whether the message has its place among the stashed ones. A new one overtakes the mailbox, but not the stash. */
    public boolean hasBeenStashed() {
        return hasBeenStashed;
    }

    public final EffectMessage markedAsStashed() {
        hasBeenStashed = true;
        return this;
    }

    /** Called when the handler's change has been handed to the journal. */
    public void afterCommit() {}

    /** Called after the rollback, if the handler has thrown or the current behavior has none. */
    public abstract void failed(Throwable cause);

    /**
     * Called instead of {@link #failed} if the handler has thrown a refusal. The actor keeps running.
     *
     * @param refusal the exception, which is usually a {@link DeclaredRefusal}
     */
    public void refused(Throwable refusal) {
        failed(DeclaredRefusal.unwrap(refusal));
    }

    /** Notes that the handler has blocked on a durable actor, with an ask that is not idempotent. */
    public final void noteAskOf(String path) {
        asked = path;
    }

    /** Returns the path that was last passed to {@link #noteAskOf}, or null. */
    public final @Nullable String asked() {
        return asked;
    }

    /** Returns the id if this is a delivery. */
    public Optional<String> deliveryId() {
        return Optional.empty();
    }
}
