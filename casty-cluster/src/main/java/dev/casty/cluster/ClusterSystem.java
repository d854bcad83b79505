package dev.casty.cluster;

import dev.casty.ActorSystem;
import dev.casty.Cancellable;
import dev.casty.Health;
import dev.casty.cluster.node.DefaultClusterSystem;
import dev.casty.cluster.sharedjournal.admission.ClusterRenaming;
import dev.casty.journal.SharedJournal;
import dev.casty.telemetry.SystemListener;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * An actor system that is one node of a cluster. Actors without a scope are local to this node, as in any system.
 * Actors with a {@link ClusterScope} belong to the cluster, and every node can address them by name. Refs to both kinds
 * can be sent to other nodes and used there. All methods are thread-safe.
 *
 * @since 0.1.0
 */
public interface ClusterSystem extends ActorSystem {
    /**
     * Starts a node and blocks until it has joined, which means that it knows the other members and the locations of
     * clustered actors. The first of the {@link ClusterConfig#seeds} starts the cluster alone, and the others join it.
     * Blocks for at most {@link ClusterConfig#joinTimeout}, plus the time to read the journal.
     *
     * @throws JoinTimeoutException if no seed admitted the node within {@link ClusterConfig#joinTimeout}, and the node
     *     can't start the cluster itself
     * @throws dev.casty.journal.JournalException if the journal can't be opened
     * @throws IllegalStateException if the running cluster has a different version of the application, and one version
     *     can't instantiate the other's clustered actors; if two actor classes or two message classes have the same
     *     wire name or number; or if the shared journal belongs to a cluster with a different id (see
     *     {@link #renameCluster})
     */
    static ClusterSystem start(ClusterConfig config) {
        return DefaultClusterSystem.start(config, List.of(), false);
    }

    /**
     * Like {@link #start(ClusterConfig)}, but registers listeners before the first actor starts, so that they receive
     * every event. See {@link ActorSystem#listen}.
     */
    static ClusterSystem start(ClusterConfig config, SystemListener... listeners) {
        return DefaultClusterSystem.start(config, List.of(listeners), false);
    }

    /**
     * Like {@link #start(ClusterConfig, SystemListener...)}, but this node fires no reminders and resumes no stored
     * deliveries until {@link #startBackgroundWork} is called. This also applies to actors that it takes over from
     * other nodes in the meantime.
     *
     * <p>Until then, the node also takes no shards, and forwards messages for replicated actors and for actors in a
     * shared journal to other nodes. It starts to own shards earlier only if it is needed: too few other nodes can
     * serve a requested actor, or the cluster already counts on this node, as after a crash and a restart with its own
     * journal.
     */
    static ClusterSystem startHoldingBackgroundWork(ClusterConfig config, SystemListener... listeners) {
        return DefaultClusterSystem.start(config, List.of(listeners), true);
    }

    /**
     * Assigns a shared journal to another {@linkplain ClusterConfig#clusterId cluster id}. The journal records the id
     * of the first cluster that uses it, and a node with another id fails to start. Call this to rename a cluster, or
     * to run a copy of its database under another id. No node may have the journal open. Blocks until the change is
     * durable, and is idempotent.
     *
     * @param from the id that the journal records, as a safeguard against naming the wrong journal
     * @throws IllegalArgumentException if {@code to} is blank, or if the journal records neither of the two ids
     * @throws dev.casty.journal.JournalException if a node has the journal open, or if the journal can't be written
     */
    static void renameCluster(SharedJournal journal, String from, String to) {
        try (var open = journal.open()) {
            ClusterRenaming.rename(open, from, to);
        }
    }

    /**
     * Returns whether a cluster with this {@linkplain ClusterConfig#clusterId id} has used a shared journal. A
     * cluster that has recorded no id counts for every id. Blocks, and may be called while nodes are running.
     *
     * @throws dev.casty.journal.JournalException if the journal can't be opened or read
     */
    static boolean existsIn(SharedJournal journal, String clusterId) {
        try (var open = journal.openShared()) {
            return ClusterRenaming.belongsTo(open, clusterId);
        }
    }

    /**
     * Casts an actor system to a cluster node, as in {@code ClusterSystem.of(ctx.system())}.
     *
     * @throws IllegalArgumentException if the system is not part of a cluster
     */
    static ClusterSystem of(ActorSystem system) {
        if (system instanceof ClusterSystem cluster) {
            return cluster;
        }
        throw new IllegalArgumentException(
                system + " is not part of a cluster; start it with ClusterSystem.start instead of ActorSystem");
    }

    /** Returns the id of this node, which is its address as a string. The id is stable across restarts. */
    String nodeId();

    /** Returns the advertised address of this node, which other nodes can use as a seed. */
    NodeAddress address();

    /** Returns this node's view of the membership, including the node itself. */
    List<Member> members();

    /**
     * Returns the {@linkplain ClusterConfig#roles roles} of a member. The result is empty for a client, and for a node
     * that is no member or has only just joined. Does not block.
     */
    Set<String> rolesOf(Member member);

    /**
     * Replaces all currently unreachable {@linkplain ClusterConfig#founders founders} (voting members) with other nodes
     * that have journals, without waiting for {@link ClusterConfig#replaceAfter}. Call this when you know that they
     * won't return. A replaced founder that does return is harmless, because it no longer votes. Blocks for at most 30
     * seconds, and is safe to retry.
     *
     * @return whether all founders are now reachable. If false, too few other nodes have journals, or no majority of
     *     the founders responds
     */
    boolean replaceFounders();

    /**
     * Like {@link #replaceFounders()}, but also changes the number of founders, by promoting nodes that have journals
     * or demoting founders. The configuration is not modified.
     *
     * @param number 1 to {@link ClusterConfig#MAX_FOUNDERS}; usually odd, because 4 founders tolerate no more failures
     *     than 3
     * @return whether the cluster now has this many founders, and all of them are reachable
     */
    boolean replaceFounders(int number);

    /**
     * Calls {@code subscriber} when a member joins, leaves, fails or recovers. Events are delivered one at a time, and
     * never on an actor's thread.
     *
     * @return a handle that cancels the subscription
     */
    Cancellable onMemberEvent(Consumer<? super MemberEvent> subscriber);

    /**
     * Reports whether this node can currently serve requests, and the reasons if it can't: it has not joined yet or is
     * leaving, it can't reach a majority of the founders or the owners of most actors, or its journal has failed or is
     * low on space. Returns immediately.
     */
    @Override
    Health health();

    /**
     * Leaves the cluster gracefully and shuts the system down. Replicated actors finish their work in progress, for at
     * most {@link ClusterConfig#leaveTimeout}, and move to other nodes. All actors on this node then process their
     * queued messages and stop, as in {@link ActorSystem#close}. Blocks until shutdown is complete and the port is
     * released.
     *
     * <p>The node stops even if the others still need its replicas or its vote as a founder. It then logs what they
     * lack, and reports it in {@link #health}. Use {@link #closeSafely} if its journal is about to be discarded.
     */
    @Override
    void close();

    /**
     * Like {@link #close}, but stops the node only once the remaining nodes can do without it. If the method returns,
     * and other nodes remain, this node's journal is no longer needed.
     *
     * @throws IncompleteHandoverException if too few nodes would remain, in which case this node keeps serving as
     *     before; or if the handover has not completed in time, in which case the node stays unready and continues it.
     *     Call this method again to wait longer, or {@link #close} to stop regardless
     */
    void closeSafely();
}
