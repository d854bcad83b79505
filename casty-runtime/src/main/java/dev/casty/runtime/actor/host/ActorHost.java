package dev.casty.runtime.actor.host;

/** The callbacks through which a running actor consults the cluster node that contains it. The defaults are for a single process. */
public interface ActorHost {
    ActorHost NONE = new ActorHost() {};

    /** Whether this actor, even if stateless, may act only while its journal confirms this node's ownership. */
    default boolean isOwned(String path) {
        return false;
    }

    /** Called on an actor's thread when another node has taken over its state. The actor idles until retired. */
    default void ownershipLost(HostedActor actor) {
        throw new IllegalStateException(
                "only an actor on a cluster node can lose its state to another owner: " + actor.path());
    }

    /** Called on the thread of a reactivated actor without an instance, when it is done and can be retired. */
    default void release(HostedActor actor) {}

    /** Called on an actor's thread when it has added to the {@link HostedSystem#messageWaits}. Must be fast. */
    default void mayWaitForOtherNode() {}

    /** Called on any thread when an actor is told to stop. If a handler does that, this precedes its reply, and may block. */
    default void stopping(HostedActor actor) {}

    /**
     * Runs a task that enqueues a notice or a reply, once the earlier messages that have reached this node are in the
     * actor's mailbox. Thread-safe.
     */
    default void enqueueInOrder(HostedActor receiver, boolean isReply, Runnable enqueue) {
        enqueue.run();
    }

    /** Runs a task that notifies a watcher, once that can't overtake this node's messages to it. */
    default void afterMessagesTo(Watcher watcher, Runnable notice) {
        notice.run();
    }

    /**
     * Spawns the clustered actor with this path, or its top-level ancestor, unless its own state records its spec. A
     * single process may have stored the spec only with a delivery to the actor. Returns immediately.
     */
    default void spawnStored(String path, byte[] storedSpec) {}
}
