package dev.casty.runtime.durable.transaction;

import dev.casty.journal.OpenJournal;
import dev.casty.runtime.actor.ask.RequestAttempt;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.durable.Persistence;
import dev.casty.runtime.durable.effects.ActorEffects;
import dev.casty.runtime.durable.effects.RequestMessage;
import dev.casty.spi.ActorType;
import org.jspecify.annotations.Nullable;

/** The operations that a transaction needs from a running durable actor. Confined to the actor's thread. */
public interface HeldActor {
    ActorEndpoint endpoint();

    ActorType<?, ?> type();

    Persistence persistence();

    OpenJournal journal();

    ActorEffects effects();

    Object instance();

    /** Announces the wake time of the last entry. */
    void wakeAt(long wakeMillis);

    /**
     * Calls the handler for an ask, and leaves its changes and its answer uncommitted.
     *
     * @param request stores the answer, or null if the transaction has no id
     */
    void invoke(RequestAttempt ask, @Nullable RequestMessage request) throws Throwable;

    /** Rolls back a handler as after a declared refusal. Returns false if the instance has to be replaced nonetheless. */
    boolean rollBackInPlace(Throwable cause);

    /** Restarts the actor, without reporting or counting a failure. */
    void replaceInstance(Throwable cause);

    /** Leaves a failure to the actor's supervision. */
    void fail(Throwable cause);
}
