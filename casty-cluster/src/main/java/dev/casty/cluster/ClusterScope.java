package dev.casty.cluster;

import dev.casty.Scope;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/**
 * The placement and replication settings of a clustered actor, whose name identifies the same actor on every node.
 * Instances are immutable.
 *
 * <pre>{@code
 * system.actor("cart-7", CartRef.spec("ada").scope(ClusterScope.cluster()));
 * }</pre>
 *
 * <p><b>Without replicas</b>, the actor runs on the node that consistent hashing of its name selects at the first
 * spawn, and stays there when other nodes join. If that node fails, a non-durable actor restarts on another node from
 * its constructor arguments. A {@code @Durable} actor waits for the node to return, because its state is in that node's
 * journal; in the meantime, asks fail with {@link OwnerUnavailableException}.
 *
 * <p><b>With {@linkplain #replicas(int) replicas}</b>, the state of a {@code @Durable} actor is stored on several
 * nodes. If the actor's node fails, the next message activates it on another node. The
 * {@linkplain #consistency(Consistency) consistency level} determines which changes survive.
 *
 * <p><b>With a {@link dev.casty.journal.SharedJournal}</b>, such as a database that all nodes use, a {@code @Durable}
 * actor fails over to another node, which recovers its state from the journal. Replica counts and consistency levels
 * are ignored: there is a single stored state, and a reply is sent once its change is committed.
 *
 * <p>With neither replicas nor a shared journal, nothing arbitrates who owns a name, so each side of a network
 * partition may start its own actor (split brain). When the partition heals, one of the two actors is stopped and its
 * state is lost.
 *
 * <p>A durable actor's state is stored under its scope, including the replica count and the consistency level. If the
 * actor is later spawned with a different scope, asks fail with {@link UnknownTypeException}.
 *
 * @since 0.1.0
 */
public final class ClusterScope implements Scope {
    private static final ClusterScope ONE = new ClusterScope(false, 1, Consistency.ONE, Duration.ZERO, false);
    private static final ClusterScope SINGLETON = new ClusterScope(false, 3, Consistency.QUORUM, Duration.ZERO, true);

    private final boolean pinned;
    private final int replicas;
    private final Consistency consistency;
    /** The idle time before passivation, or zero if the actor is never passivated. */
    private final Duration idle;

    private final boolean singleton;

    private ClusterScope(boolean pinned, int replicas, Consistency consistency, Duration idle, boolean singleton) {
        this.pinned = pinned;
        this.replicas = replicas;
        this.consistency = consistency;
        this.idle = idle;
        this.singleton = singleton;
    }

    /** Returns the scope of an actor without replicas, which is placed on a node by consistent hashing. */
    public static ClusterScope cluster() {
        return ONE;
    }

    /**
     * Returns the scope of an actor whose state is replicated to {@code count} nodes, with the consistency level
     * {@link Consistency#QUORUM}.
     *
     * @param count the number of replicas, from 1 to 7. More than one requires a {@code @Durable} class. That
     *     requirement and the upper limit are checked when the actor is spawned
     * @throws IllegalArgumentException if {@code count} is less than 1
     */
    public static ClusterScope replicas(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("replicas must be at least 1, but was " + count);
        }
        return new ClusterScope(false, count, Consistency.QUORUM, Duration.ZERO, false);
    }

    /**
     * Returns the scope of a cluster singleton, an actor that the cluster keeps running on exactly one node. It starts
     * as soon as any node spawns it, without waiting for a message, and is restarted on another node automatically when
     * its node leaves or fails. Have every node spawn it at startup; the cluster still runs only one instance.
     * Singletons need either {@linkplain ClusterConfig#founders founders} and at least two nodes, or a shared journal.
     *
     * <p>The state of a {@code @Durable} singleton is replicated as with {@code replicas(3)}. Any other singleton
     * restarts from its constructor arguments.
     *
     * <p>A handler's messages and replies are sent after the handler returns, and only if its node still owns the
     * actor. Use {@code ctx.fencingToken()} to fence writes to external systems. During a network partition, an
     * instance on the side without a majority of the founders is stopped.
     *
     * <p>If the singleton stops, through {@code ctx.stop()} or after too many failures, it is restarted within one
     * {@linkplain ClusterConfig#lease lease}. Whether or not it is durable, {@code ctx.deleteState()} ends it until it
     * is spawned again.
     */
    public static ClusterScope singleton() {
        return SINGLETON;
    }

    /**
     * Returns a copy of this scope with the given consistency level.
     *
     * @throws IllegalStateException if this is the singleton scope, which always uses {@code QUORUM}
     */
    public ClusterScope consistency(Consistency changed) {
        if (singleton) {
            throw new IllegalStateException(
                    "a singleton must use the consistency QUORUM, because otherwise two instances could run");
        }
        return new ClusterScope(pinned, replicas, Objects.requireNonNull(changed, "consistency"), idle, false);
    }

    /**
     * Returns a copy of this scope that passivates the actor when it has received no message for the given time, as
     * {@link dev.casty.ActorSpec#passivateAfter(Duration)} describes. By default, actors stay in memory. Only
     * {@code @Durable} actors can be passivated.
     *
     * @param time the idle time, which must be positive
     * @throws IllegalArgumentException if {@code time} is zero or negative
     * @throws IllegalStateException if this is the singleton scope
     */
    public ClusterScope passivateAfter(Duration time) {
        if (singleton) {
            throw new IllegalStateException("a singleton always runs, so it can't be passivated");
        }
        if (!Objects.requireNonNull(time, "time").isPositive()) {
            throw new IllegalArgumentException("passivateAfter must be positive, but was " + time);
        }
        return new ClusterScope(pinned, replicas, consistency, time, false);
    }

    /**
     * Returns a copy of this scope that pins the actor to the node that spawns it first, instead of placing it by
     * consistent hashing. A pinned actor doesn't fail over, so it is unavailable while its node is down. A
     * {@code @Durable} actor can't be pinned if the nodes share a journal.
     *
     * @throws IllegalStateException if this scope has more than one replica, or is the singleton scope
     */
    public ClusterScope onThisNode() {
        if (replicas > 1) {
            throw new IllegalStateException("an actor with " + replicas + " replicas can't be pinned to one node");
        }
        return new ClusterScope(true, 1, consistency, idle, false);
    }

    /** Returns whether the actor is {@linkplain #onThisNode pinned} to the node that spawned it first. */
    public boolean isPinned() {
        return pinned;
    }

    /** Returns whether the actor is a {@linkplain #singleton() cluster singleton}. */
    public boolean isSingleton() {
        return singleton;
    }

    /** Returns the number of nodes that store the actor's state, which is 1 if it isn't replicated. */
    public int replicas() {
        return replicas;
    }

    /** Returns the consistency level. */
    public Consistency consistency() {
        return consistency;
    }

    /** Returns the idle time after which the actor is passivated, or an empty optional if this scope sets none. */
    public Optional<Duration> passivateAfter() {
        return idle.isZero() ? Optional.empty() : Optional.of(idle);
    }

    @Override
    public String toString() {
        if (singleton) {
            return "singleton()";
        }
        var where = replicas > 1
                ? "replicas(" + replicas + ").consistency(" + consistency + ")"
                : pinned ? "cluster().onThisNode()" : "cluster()";
        return idle.isZero() ? where : where + ".passivateAfter(" + idle + ")";
    }
}
