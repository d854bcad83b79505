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

/** The callbacks through which a {@link HostedSystem} consults the cluster node that contains it. */
public interface Host {
    /** Returns the system that actors see through their context. */
    ActorSystem system();

    /** Returns the encoding of local and remote refs in the state of the durable actor at this path. Thread-safe. */
    Addresses addressesInState(String path);

    /**
     * Returns the target for the refs of an actor whose path the host assigned, which all its refs share. Thread-safe.
     */
    Target targetOf(HostedActor actor);

    /** Called on any thread when a top-level actor has stopped. */
    void stopped(HostedActor actor);

    /**
     * Returns the journal that stores the state of the durable actor at this path.
     *
     * @param own this node's own journal, if it has one
     */
    @Nullable
    OpenJournal journal(String path, @Nullable OpenJournal own);

    /**
     * Reads this node's copy of the state that {@link #journal} stores for a path, for inspection only. Thread-safe;
     * the future completes on any thread.
     */
    default CompletableFuture<Stored> look(String path) {
        return CompletableFuture.completedFuture(new Stored(0, List.of()));
    }

    /**
     * Whether the actor at this path, even a stateless one, may act only while its journal confirms this node's
     * ownership.
     */
    boolean isOwned(String path);

    /**
     * Converts an exception to the form in which a remote caller would get it, so that local callers get the same.
     * Thread-safe.
     */
    AskException asSeenAnywhere(Participant asked, AskException why);

    /**
     * Called on any thread when a key in this node's journal is due that belongs to the host and not to a local actor.
     */
    void wake(String key);

    /**
     * Called on an actor's thread when another node has taken over its state. The actor is idle until it is retired.
     */
    void lost(HostedActor actor);

    /**
     * Called on the thread of a reactivated actor that has no instance, when it has finished its bookkeeping and can be
     * retired.
     */
    void release(HostedActor actor);

    /**
     * Called on an actor's thread when it is about to replace its state with a tombstone, before its reply is released.
     */
    void leavesTombstone(HostedActor actor);
}
