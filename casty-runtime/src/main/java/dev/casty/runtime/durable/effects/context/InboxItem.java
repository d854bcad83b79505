package dev.casty.runtime.durable.effects.context;

import dev.casty.runtime.actor.delivery.DeliveryTerms;
import dev.casty.runtime.actor.durability.StashPlace;
import dev.casty.runtime.actor.mailbox.Envelope;
import dev.casty.runtime.actor.retry.RetryPolicy;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.actor.turn.Ending;
import dev.casty.runtime.actor.turn.Receiver;
import dev.casty.runtime.actor.turn.Way;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A stored message on its way through its handler. Its source says how to decode, consume and give up the message. */
public abstract class InboxItem extends Envelope implements StashPlace.Stored {
    protected final Activation activation;
    final Object source;

    /** The message, or an {@link ObservedMessage} with it. Until that is decoded, it is what a dead letter shows instead. */
    protected Object content;

    Place place = Place.WAITING;
    private boolean hasPlaceInStash;

    @Nullable
    ActivationTimer retry;

    enum Place {
        /** It is backing off, or the actor can't handle it now. */
        WAITING,
        QUEUED,
        RUNNING,
        STASHED
    }

    /** {@code source} identifies the message in the inbox. */
    protected InboxItem(Activation activation, Object source, Object content) {
        this.activation = activation;
        this.source = source;
        this.content = content;
    }

    /** Returns the key and the description of the item's failures. */
    protected abstract FailureTracker.Subject subject();

    /** Whether the source still has the message. */
    protected abstract boolean isPending();

    /** Removes the message from its source, as part of the handler's change. */
    protected abstract void consume();

    /** Returns the content for the next attempt. */
    protected Object decode() {
        return content;
    }

    /** Returns the terms of the retries, or null to retry without a limit. */
    protected @Nullable DeliveryTerms terms() {
        return null;
    }

    /** Dead-letters the message, whose terms allow no further attempt. */
    protected void giveUp(Throwable cause, int attempts) {
        throw new AssertionError("it has no limit");
    }

    protected List<Long> channels() {
        return List.of();
    }

    protected boolean isReady() {
        return true;
    }

    /** Disposes of a message that no instance will handle, and returns whether that is the case. */
    protected boolean endsWithoutHandler() {
        return false;
    }

    /** Whether the inbox offers the item again after a failure or a restart. If not, its source does. */
    protected boolean waitsHere() {
        return true;
    }

    /** Called after the item may have entered or left the actor's queue. */
    protected void moved() {}

    /** Called when the handler's change has been handed to the journal, even if it has stashed the message. */
    protected void handled() {
        if (!activation.failures.isEmpty()) {
            activation.failures.clear(subject().key());
        }
    }

    /** Counts an attempt that has failed, or has been refused. */
    protected void failed(Throwable cause, boolean isRefusal) {
        var terms = terms();
        boolean mayGiveUp = terms != null && !terms.kind().isNeverGivenUp();
        var policy = terms == null ? RetryPolicy.EXTERNAL : RetryPolicy.of(terms);
        activation.inbox.failed(this, cause, policy, mayGiveUp && isFinal(cause, isRefusal));
    }

    protected void undecodable(RuntimeException cause) {
        failed(cause, false);
    }

    protected final boolean isFinal(Throwable cause, boolean isRefusal) {
        return isRefusal || RetryPolicy.aborts(message(), activation.type(), cause);
    }

    /** Whether the item waits in front of the mailbox. */
    public final boolean isQueued() {
        return place == Place.QUEUED;
    }

    protected final boolean isStashed() {
        return place == Place.STASHED;
    }

    @Override
    public final Object message() {
        return ObservedMessage.unwrap(content);
    }

    @Override
    public final @Nullable ObservedMessage observed() {
        return content instanceof ObservedMessage observed ? observed : null;
    }

    @Override
    public final Way way() {
        return Way.EFFECT;
    }

    @Override
    public String effectId() {
        return subject().key();
    }

    @Override
    public boolean admit() {
        return activation.test(() -> activation.inbox.admit(this));
    }

    @Override
    public final void refuseWith(Receiver actor, Throwable cause) {
        activation.reportRefused(message(), cause);
    }

    @Override
    public Object stash(Object element) {
        place = Place.STASHED;
        hasPlaceInStash = true;
        activation.inbox.add(this);
        return this;
    }

    @Override
    public boolean hasPlaceInStash() {
        return hasPlaceInStash;
    }

    @Override
    public final boolean endsWithInstance() {
        return true;
    }

    @Override
    public final void complete(Receiver actor, Ending ending) {
        if (ending instanceof Ending.Returned && !(ending instanceof Ending.Stashed)) {
            consume();
        }
    }

    @Override
    public final void ended(Receiver actor, Ending ending) {
        activation.run(() -> {
            var failure = ending.failure();
            if (failure != null) {
                activation.inbox.putBack(this);
                failed(failure, ending instanceof Ending.Refused);
            } else {
                if (!isStashed()) {
                    activation.inbox.remove(source);
                }
                handled();
            }
            moved();
        });
    }
}
