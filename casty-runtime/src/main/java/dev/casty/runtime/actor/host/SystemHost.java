package dev.casty.runtime.actor.host;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Stored;
import dev.casty.spi.Addresses;
import dev.casty.spi.Target;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The callbacks through which a {@link HostedSystem} consults the cluster node that contains it. */
public interface SystemHost extends ActorHost {
    /** Returns whether this node has a role. */
    boolean hasRole(String role);

    /** Returns the system that actors see through their context. */
    ActorSystem system();

    /** Returns the encoding of local and remote refs in the state of the durable actor at this path. Thread-safe. */
    Addresses addressesInState(String path);

    /** Returns the target that all refs share for an actor whose path the host assigned. Thread-safe. */
    Target targetOf(HostedActor actor);

    /** Called on any thread when a top-level actor has stopped. */
    void stopped(HostedActor actor);

    /**
     * Returns the journal that stores the state of the durable actor at this path.
     *
     * @param ownJournal this node's own journal, if it has one
     */
    @Nullable
    OpenJournal journal(String path, @Nullable OpenJournal ownJournal);

    /**
     * Reads this node's copy of the state that {@link #journal} stores for a path, for inspection only. Thread-safe;
     * the future completes on any thread.
     */
    default CompletableFuture<Stored> readForInspection(String path) {
        return CompletableFuture.completedFuture(new Stored(0, List.of()));
    }

    /** Converts an exception to the form that a remote caller would get, for a local caller. Thread-safe. */
    AskException normalizeFailure(ActorEndpoint asked, AskException failure);

    /** Called on any thread for a due key in this node's journal that is the host's and not a local actor's. */
    void wake(String key);

    /**
     * Returns a token that stays the same object while this node owns the actor at this path without interruption, even if
     * the actor is passivated. Returns null if the node doesn't own it now. Thread-safe.
     */
    default @Nullable Object ownership(String path) {
        return this;
    }

    ShardedStates shardedStates();

    /** Returns the channel to {@link HostedSystem#answerAdmin}. */
    PeerChannel adminChannel();

    /** Returns the channel to {@link HostedSystem#answerTransaction}. */
    PeerChannel transactionChannel();

    /** Returns the journal that commits the fenced entries of any node, or null if the nodes share none. */
    @Nullable
    OpenJournal sharedJournal();

    /** Whether an ask has failed because the receiver's node doesn't know the type of its message or its actor. */
    boolean isUnknownMessage(AskException failure);
}
