package dev.casty.cluster.replicated.coordination;

import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds a node's founder replacement, which exists only once the founders are known, and supplies defaults until then.
 * Confined to the event loop unless stated otherwise.
 */
public final class CoordinationRole {
    private volatile @Nullable FounderReplacer replacer;

    public CoordinationRole() {}

    public void startReplacer(FounderReplacer created) {
        replacer = created;
        created.start();
    }

    /** Returns the founders as this node last saw them. Thread-safe. */
    public FounderStatus founders() {
        var current = replacer;
        return current == null ? FounderStatus.UNKNOWN : current.status();
    }

    /** Returns the founders' prospects if this node left now, unless the cluster has no founders. */
    public Optional<RemainingFounders> remainingFounders() {
        return Optional.ofNullable(replacer).map(FounderReplacer::remaining);
    }

    /** Replaces the founders that are down, and reports whether all founders are then alive. */
    public void replaceFounders(Consumer<Boolean> done) {
        var current = replacer;
        if (current == null) {
            done.accept(false);
        } else {
            current.replaceAbsent(done);
        }
    }

    /** Like {@link #replaceFounders(Consumer)}, and also changes the number of founders. */
    public void replaceFounders(int number, Consumer<Boolean> done) {
        var current = replacer;
        if (current == null) {
            done.accept(false);
        } else {
            current.replaceAbsent(number, done);
        }
    }

    /** Runs a callback once the founders no longer need this leaving node; see {@link SeatHandover}. */
    public void handOverSeat(Runnable onDone) {
        var current = replacer;
        if (current == null) {
            onDone.run();
        } else {
            current.handOverSeat(onDone);
        }
    }

    public void stop() {
        var current = replacer;
        if (current != null) {
            current.stop();
        }
    }
}
