package dev.casty.inspect;

import dev.casty.pool.PoolStatus;
import dev.casty.schedule.ScheduleStatus;
import dev.casty.telemetry.StuckEffect;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Provides read-only snapshots of a running system. All methods are thread-safe and never wait for an actor, but
 * {@link #system} and {@link #actors} visit every actor on the calling thread, which takes about a second for ten
 * million actors.
 *
 * <p>Actors keep running while they are inspected.
 *
 * @since 0.1.0
 */
public interface Inspector {
    /** Returns an overview of the system, with the number of actors of each class. */
    SystemReport system();

    /** Returns one page of the actors that match a query. */
    ActorPage actors(ActorQuery query);

    /**
     * Returns a detailed report on one actor, or an empty optional if no actor has this path. The future completes
     * within a second, on an unspecified thread. If the actor is busy for too long, the report omits the data that only
     * the actor can read; see {@link ActorReport#answered}.
     *
     * @param path the actor's path, such as {@code /cart-7}, as returned by {@link ActorSummary#path}
     */
    CompletableFuture<Optional<ActorReport>> actor(String path);

    /** Returns the handlers that are currently running or blocked, longest-running first. */
    List<RunningHandler> handlers();

    /** Returns the deliveries, replies and reminders of this node's actors that are stuck, oldest first. */
    List<StuckEffect> stuckEffects();

    /**
     * Returns a durable actor's journal entries, starting at its latest snapshot. The result is empty if the system has
     * no journal or the journal has no entries for the actor. The future fails with a
     * {@link dev.casty.journal.JournalException} if the journal can't be read.
     *
     * <p>With replicas, a node reads its own replica, which may be outdated unless the node owns the actor.
     *
     * <p>With any journal other than a file journal, the result is also empty if a handler keeps the actor busy for
     * more than 500 ms.
     *
     * @param path the actor's path; the actor doesn't have to be running
     */
    CompletableFuture<Optional<StateHistory>> history(String path);

    /**
     * Returns a summary of the journal, or an empty optional if the system has none. The future fails with a
     * {@link dev.casty.journal.JournalException} if the journal has been closed.
     */
    CompletableFuture<Optional<JournalSummary>> journal();

    /** Returns this node's view of the cluster, or an empty optional if the system is not a cluster node. */
    CompletableFuture<Optional<ClusterReport>> cluster();

    /**
     * Returns the addresses of the nodes that this node has declared dead and that have not returned, with the
     * wall-clock time of that decision. It has the latest 100, and is empty if the system is not a cluster node.
     */
    Map<String, Instant> deadNodes();

    /** Returns a channel for requests to the other nodes, or an empty optional if the system is not a cluster node. */
    Optional<OtherNodes> others();

    /**
     * Returns the cluster-wide views of effects, stored actors and nodes, and the repairs. Unlike the other methods of
     * an inspector, these can change the system.
     */
    Operations operations();

    /**
     * Returns the schedules that this system has started, sorted by name. One whose actor has yet to answer is missing.
     * Does not block.
     */
    List<ScheduleStatus> schedules();

    /** Returns the pools that this system has used, sorted by name. Does not block. */
    List<PoolStatus> pools();

    /** Returns the roles of this cluster node, of which a client has none. Empty for a single process. */
    Optional<Set<String>> roles();

    /** Returns the zone that this cluster node has declared, if any. */
    Optional<String> zone();
}
