package dev.casty.runtime.actor.durability;

import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.RetryingRequest;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.host.EffectHolder;
import dev.casty.runtime.actor.origin.RepeatableTurn;
import dev.casty.runtime.actor.turn.RequestOutcome;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Holds back a turn's messages and actions until its changes are committed, and records those that can't wait. */
public interface DurableOutput extends EffectHolder {
    /** Whether a handler or hook is running that may be undone. If not, its actions take effect at once. */
    boolean isReversible();

    TurnActions actions();

    /** Whether the handler, which must have returned, has changed the state or added a durable effect. */
    boolean hasChanges();

    /** Throws if a transaction holds the actor. The action completes "a handler must not". */
    void requireNoTransaction(String action);

    /** Releases an effect from outside of a turn, once all changes so far are durable. Thread-safe. */
    void releaseWhenDurable(DeferredEffect effect);

    /** Like {@link #releaseWhenDurable}, for the reply of a callback, whose own changes must be durable too. */
    void releaseAfterCallback(DeferredEffect reply);

    /** Lets a waiting caller do the journal's work. Returns whether it is worth waiting any longer. Thread-safe. */
    boolean helpJournal(BooleanSupplier done);

    // ---- messages that leave before the commit

    /** Whether a blocking ask has sent any of the running handler's messages. */
    boolean hasReleasedEarly();

    /** Returns the running attempt of a repeatable handler. */
    RepeatableTurn repeatableTurn();

    /** Returns whether a saga's step has taken charge of a {@code once} request. It may have answered the ask itself. */
    boolean isRequestOfStep(RetryingRequest request, Ask ask);

    /** Stores a {@code once} request, and returns how many milliseconds ago an earlier attempt made it, or 0. */
    long storeRequest(RetryingRequest request);

    /** Like {@link #storeRequest}, for a transaction with an id. */
    long storeTransaction(String id, Supplier<RequestOutcome> outcome);
}
