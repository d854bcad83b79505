package dev.casty.runtime.host;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Stored;
import dev.casty.spi.Addresses;
import dev.casty.spi.Target;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The larger system of which a {@link HostedSystem} is this machine's part. */
public interface Host {
    /** The system as its actors see it. */
    ActorSystem system();

    /** How refs in the state of the durable actor of this path are written and found: everybody's, not only this machine's. Any thread. */
    Addresses addressesInState(String path);

    /** Where refs of an actor lead whose path the host has given: the same as everybody else's refs of it. Any thread. */
    Target targetOf(HostedActor actor);

    /** An actor without a parent has stopped. Any thread. */
    void stopped(HostedActor actor);

    /**
     * Where the state of the durable actor of this path is kept.
     *
     * @param own the journal of this machine's part, if it has one
     */
    @Nullable
    OpenJournal journal(String path, @Nullable OpenJournal own);

    /**
     * What this machine has of the state that {@link #journal} keeps for the actor of this path, only to be looked at. Any thread; the future completes on
     * any.
     */
    default CompletableFuture<Stored> look(String path) {
        return CompletableFuture.completedFuture(new Stored(0, List.of()));
    }

    /** Whether the actor of this path acts only as long as its journal says that it is this machine's, also if it keeps no state. */
    boolean isOwned(String path);

    /** What an asker of this machine finds in the place of this exception: what one on any other machine would. Any thread. */
    AskException asSeenAnywhere(Participant asked, AskException why);

    /** What this machine's journal has under this key is to be woken: it is the host's, not that of an actor of this machine alone. Any thread. */
    void wake(String key);

    /** The state of an actor is somebody else's now: the actor does nothing more, and waits for being retired. On its own thread. */
    void lost(HostedActor actor);

    /** A reactivated actor without an instance has finished its bookkeeping, and waits to be retired. On its own thread. */
    void release(HostedActor actor);

    /** An actor is about to replace its state by a tombstone. On its own thread, before its reply is released. */
    void leavesTombstone(HostedActor actor);
}
