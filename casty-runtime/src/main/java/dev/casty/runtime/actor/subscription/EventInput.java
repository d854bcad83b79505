package dev.casty.runtime.actor.subscription;

import dev.casty.runtime.actor.mailbox.Envelope;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.actor.turn.Ending;
import dev.casty.runtime.actor.turn.Input;
import dev.casty.runtime.actor.turn.Receiver;
import dev.casty.runtime.actor.turn.Way;
import dev.casty.stream.EventPosition;
import dev.casty.telemetry.MessageInfo;
import dev.casty.topic.SubscriptionEnded;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An event, or the {@link SubscriptionEnded} after the last one, on its way through the subscriber's handler. It stays
 * the subscription's only message until it has been handled or refused. Confined to the actor's thread.
 */
public final class EventInput extends Envelope implements Input {
    /** The outcome of the latest attempt. */
    enum Outcome {
        /** No handler has run, because the subscription was canceled. */
        SKIPPED,
        HANDLED,
        STASHED,
        REFUSED,
        /** The handler has thrown, or the current behavior has none. */
        FAILED
    }

    private final ActorSubscription subscription;
    private final String emitter;
    private final EventPosition position;
    private final Object message;
    private final @Nullable ObservedMessage observed;
    private Outcome outcome = Outcome.SKIPPED;

    EventInput(ActorSubscription subscription, String emitter, EventPosition position, Object message) {
        this.subscription = subscription;
        this.emitter = emitter;
        this.position = position;
        this.message = message;
        observed = subscription.cell().observe(MessageInfo.Kind.MESSAGE, message);
    }

    String emitter() {
        return emitter;
    }

    EventPosition position() {
        return position;
    }

    boolean isEnd() {
        return message instanceof SubscriptionEnded;
    }

    String describe() {
        return (isEnd() ? "the end of the events" : "event " + position.number()) + " of " + emitter + " in "
                + subscription.cell().path();
    }

    @Override
    public Object message() {
        return message;
    }

    @Override
    public @Nullable ObservedMessage observed() {
        return observed;
    }

    @Override
    public Way way() {
        return Way.EFFECT;
    }

    /** The id is the same in every attempt and after a restart, and differs between subscribers. */
    @Override
    public Optional<String> deliveryId() {
        var parties =
                UUID.nameUUIDFromBytes((subscription.cell().path() + " " + emitter).getBytes(StandardCharsets.UTF_8));
        return Optional.of(parties + "-" + position + (isEnd() ? "-end" : ""));
    }

    @Override
    public boolean discardIfCanceled() {
        return subscription.isCanceled();
    }

    @Override
    public boolean admit() {
        outcome = Outcome.HANDLED;
        return true;
    }

    @Override
    public Object stash(Object element) {
        outcome = Outcome.STASHED;
        return element;
    }

    @Override
    public void refuseWith(Receiver actor, Throwable cause) {
        outcome = Outcome.REFUSED;
        Input.super.refuseWith(actor, cause);
    }

    @Override
    public void complete(Receiver actor, Ending ending) {
        if (ending instanceof Ending.Unhandled) {
            outcome = Outcome.FAILED;
        }
        Input.super.complete(actor, ending);
        actor.afterCommit(subscription.commits());
    }

    @Override
    public void ended(Receiver actor, Ending ending) {
        if (ending instanceof Ending.Failed) {
            outcome = Outcome.FAILED;
        }
    }

    /** Called after each turn that this has had in the mailbox, and after supervision has seen any failure. */
    public void afterAttempt() {
        var latest = outcome;
        outcome = Outcome.SKIPPED;
        subscription.attempted(this, latest);
    }
}
