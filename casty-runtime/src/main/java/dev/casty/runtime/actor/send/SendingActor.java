package dev.casty.runtime.actor.send;

import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.RetryingRequest;
import dev.casty.runtime.actor.durability.Durability;
import dev.casty.runtime.actor.origin.OriginMark;
import dev.casty.runtime.actor.origin.RepeatableTurn;
import dev.casty.runtime.actor.turn.Receiver;
import dev.casty.runtime.actor.turn.RequestOutcome;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The actor whose code sends a message, as the {@link ReadOnlyRule} sees it. Confined to the actor's thread. */
public interface SendingActor extends Receiver {
    SenderSystem environment();

    /** Returns null unless the actor has a journal. Thread-safe. */
    @Nullable
    Durability durability();

    /** Returns the mark of the current message or callback, or null. */
    @Nullable
    OriginMark receivedMark();

    /** Returns the running attempt of a repeatable handler, or null if the actor has no turns. */
    @Nullable
    RepeatableTurn repeatableTurn();

    /** Called before a repeatable handler makes a {@code once} request ahead of its commit. It may answer the ask itself. */
    void beforeRequest(RetryingRequest request, Ask ask);

    /** Like {@link #beforeRequest}, for a transaction. Returns how many milliseconds ago an earlier attempt ran it, or 0. */
    long beforeTransaction(String id, Supplier<RequestOutcome> outcome);
}
