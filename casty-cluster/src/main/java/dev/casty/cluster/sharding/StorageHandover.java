package dev.casty.cluster.sharding;

import java.util.Optional;

/**
 * The duties that a leaving node has because of its own journal: to pass on its vote as a founder, and the states that
 * only it has. Confined to the event loop.
 */
public interface StorageHandover {
    /** The handover of a node without a journal of its own. */
    StorageHandover NONE = new StorageHandover() {};

    /** Runs a callback once the other nodes no longer need this node's vote. */
    default void handOverSeat(Runnable onDone) {
        onDone.run();
    }

    /** Hands over the states that have no owner. Call it after the actors have stopped. */
    default void handOverUnownedStates(Runnable onDone) {
        onDone.run();
    }

    /** Describes why the other nodes still need this node's vote, if they do. */
    default Optional<String> neededVote() {
        return Optional.empty();
    }

    /** Like {@link #neededVote}, but only if no handover could change that. */
    default Optional<String> irreplaceableVote() {
        return Optional.empty();
    }

    /** Describes why this many remaining nodes are too few for the stored states, if they are. */
    default Optional<String> missingNodes(int remaining) {
        return Optional.empty();
    }
}
