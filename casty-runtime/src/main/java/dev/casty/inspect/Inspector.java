package dev.casty.inspect;

import dev.casty.telemetry.StuckEffect;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Looks into a running system. It keeps nothing and costs nothing between two calls. Any thread may call the methods. They
 * return at once, but {@link #system} and {@link #actors} visit each actor, which takes about a second for ten million.
 *
 * <p>An actor is looked at while it goes on, and only what it alone may read waits for its turn. So an actor that hangs can be
 * looked at as well, but for its state.
 */
public interface Inspector {
    /** The system as a whole, and how many actors of each class it has. */
    SystemReport system();

    /** One page of the actors that a query finds. */
    ActorPage actors(ActorQuery query);

    /**
     * One actor in detail. The future completes within a second, on any thread, and is empty if no actor has this path. An actor that
     * has no turn meanwhile is described as far as others can see it: see {@link ActorReport#answered}.
     *
     * @param path such as {@code /cart-7}, as {@link ActorSummary#path} has it
     */
    CompletableFuture<Optional<ActorReport>> actor(String path);

    /** The handlers that run at this moment, those that wait among them. The one that has run longest comes first. */
    List<RunningHandler> handlers();

    /** Returns the deliveries, replies and reminders of this node's actors that are stuck, oldest first. */
    default List<StuckEffect> stuckEffects() {
        return List.of();
    }

    /**
     * The steps in which a durable actor has come to its state, as far as the journal has them: those since the last snapshot. Empty if the
     * system has no journal, or the journal nothing of this actor. Fails with a {@link dev.casty.journal.JournalException} if the
     * journal can't be read.
     *
     * <p>Any journal but one in files is read between two messages of the actor. So there it is empty, too, while a handler takes longer than half a second.
     *
     * @param path the path of the actor, which need not run
     */
    CompletableFuture<Optional<StateHistory>> history(String path);

    /** The journal; empty if the system has none. Fails with a {@link dev.casty.journal.JournalException} if it has been closed. */
    CompletableFuture<Optional<JournalSummary>> journal();

    /** The cluster, as this node sees it; empty if the system is part of none. */
    default CompletableFuture<Optional<ClusterReport>> cluster() {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    /** The way to the other nodes; empty if the system is part of no cluster. */
    default Optional<OtherNodes> others() {
        return Optional.empty();
    }
}
